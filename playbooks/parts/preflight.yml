---
# Runs before the first change to any host.
- name: Assess the hosts
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  become: true
  tags: [always]
  tasks:
    - name: Check whether a first deployment would destroy existing data or settings
      holdfast.platform.assess:
        bootstrap: true
      register: site_assessment

    - name: Stop if existing data or settings would be lost
      holdfast.platform.assess:
        state: reported
        bootstrap: true
        findings: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'site_assessment'))) }}"
        confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
        adopt: "{{ site_adopt | default([]) }}"
      run_once: true

- name: Prepare the secrets
  hosts: all
  strategy: linear
  gather_facts: false
  become: true
  tags: [always]
  tasks:
    - name: Generate the missing secrets
      holdfast.platform.secrets:
        extra: "{{ lookup('holdfast.platform.provided', 'site_secrets', site_secrets | default({})) }}"
        confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
      run_once: true

    - name: Check the off-site bucket
      ansible.builtin.import_tasks: ../tasks/offsite_bucket.yml
      vars: {offsite_operation: check}
