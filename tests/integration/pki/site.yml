---
# The secrets and certificates of one service, set up as in a role. The tests control it through variables.
- name: Prepare the secrets
  hosts: all
  gather_facts: false
  tasks:
    - name: Generate the missing secrets
      holdfast.platform.secrets:
        extra: "{{ test_extra | default({}) }}"
        confirm_data_loss: "{{ test_confirm_data_loss | default([]) }}"

    - name: Read a secret on every host
      ansible.builtin.set_fact:
        test_digest: "{{ lookup('holdfast.platform.secret', test_secret | default('etcd/root')) | hash('sha256') }}"

- name: Issue certificates
  hosts: "{{ test_hosts | default('etcd') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Issue the certificates
      holdfast.platform.certificate:
        service: etcd
        certificates: "{{ test_certificates }}"
        lifetime: "{{ test_lifetime | default('90d') }}"
        directory: "{{ test_directory | default(omit) }}"
        effects: "{{ test_effects | default({}) }}"
      environment: "{{ test_environment | default({}) }}"

    - name: Write a secret to a file, as a role does
      ansible.builtin.copy:
        content: "{{ lookup('holdfast.platform.secret', 'etcd/root') }}"
        dest: /root/secret
        owner: root
        group: root
        mode: "0600"
      no_log: true
      when: test_copy | default(false)

    - name: Run a unit that holds the certificate in memory
      when: test_unit | default(false)
      block:
        - name: Apply the unit's configuration
          holdfast.platform.bundle:
            name: etcd
            root: "{{ playbook_dir }}/bundle"
            defaults: {unit: pki-test.service, effect: restart}
          register: test_bundle

        - name: Start or reload the unit
          holdfast.platform.member:
            service: etcd
            units: [pki-test.service]
            effects: "{{ test_bundle.effects }}"
            bundles: [etcd]
