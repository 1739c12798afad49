---
# Rotates secrets without downtime, and resumes an interrupted rotation.
#   rotate_secret: one or more secrets (postgresql/orders,postgresql/reporting)    rotate_due=true: all secrets that are due
#   rotate_lost: a host that may be compromised; rotates all secrets that it has
#   rotate_all=true: every secret and the CA
#   rotate_abort=true: roll back to the old values
- name: Start the rotation
  hosts: all
  strategy: linear
  gather_facts: false
  tags: [always]
  vars: &vars
    rotate_forward: "{{ rotate_selected.rotations | rejectattr('back') | length > 0 }}"
  tasks:
    - name: Check that a secret is selected
      ansible.builtin.assert:
        that: (rotate_secret | default('') ~ rotate_lost | default('')) | length > 0 or rotate_due | default(false) | bool or rotate_all | default(false) | bool
        fail_msg: >-
          rotate_secret: specify a secret such as postgresql/orders, or set rotate_due=true, rotate_all=true or rotate_lost=HOST;
          `holdfast secrets` lists the secrets
        quiet: true
      run_once: true

    - name: Check that the servers belong to this site
      holdfast.platform.assess:
        state: managed
      become: true
      any_errors_fatal: true

    # This also applies policies that have changed since the last run.
    - name: Generate the missing secrets
      holdfast.platform.secrets:
        extra: "{{ lookup('holdfast.platform.provided', 'site_secrets', site_secrets | default({})) }}"
        confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
      run_once: true

    - name: Generate the new values, or resume the rotation
      holdfast.platform.rotation:
        state: "{{ rotate_abort | default(false) | bool | ternary('aborted', 'started') }}"
        secrets: "{{ (rotate_secret | default('')).split(',') | select | list }}"
        lost: "{{ rotate_lost | default('') }}"
        all: "{{ rotate_all | default(false) | bool }}"
        due: "{{ rotate_due | default(false) | bool }}"
        take_over: "{{ rotate_take_over | default(false) | bool }}"
      run_once: true
      register: rotate_selected

    - name: Record the start in the audit log
      holdfast.platform.evidence:
        operation: "{{ rotate_forward | ternary('rotate', 'rotate-abort') }}"
        outcome: started
        metrics: {secrets: "{{ rotate_selected.rotations | map(attribute='secret') | join(', ') }}"}
      run_once: true
      register: rotate_started
      when: rotate_selected.rotations | length > 0

    # Updated now and at the end, so that a stalled rotation is visible.
    - name: Update the rotation metrics for Prometheus
      ansible.builtin.import_role: &metrics
        name: holdfast.platform._common
        tasks_from: site_metrics.yml
      become: true
      when: inventory_hostname in groups['prometheus'] | default([])

- name: Accept both the new and the old values
  ansible.builtin.import_playbook: parts/rotate_phase.yml
  vars: {rotation_phase: added}

- name: Test the new values from every host that uses them
  ansible.builtin.import_playbook: parts/rotate_phase.yml
  vars: {rotation_phase: verified}

- name: Switch to the new values
  ansible.builtin.import_playbook: parts/rotate_phase.yml
  vars: {rotation_phase: switched}

- name: Wait until no client uses the old values
  ansible.builtin.import_playbook: parts/rotate_phase.yml
  vars: {rotation_phase: drained}

- name: Revoke the old values
  ansible.builtin.import_playbook: parts/rotate_phase.yml
  vars: {rotation_phase: retired}

- name: Finish the rotation
  hosts: all
  strategy: linear
  gather_facts: false
  tags: [always]
  vars: *vars
  tasks:
    - name: Delete the old values
      holdfast.platform.rotation:
        state: closed
      run_once: true
      register: rotate_closed

    - name: Record the end in the audit log
      holdfast.platform.evidence:
        id: "{{ rotate_started.id }}"
        operation: "{{ rotate_forward | ternary('rotate', 'rotate-abort') }}"
        outcome: succeeded
        metrics:
          secrets: "{{ rotate_closed.rotations | rejectattr('back') | map(attribute='secret') | join(', ') }}"
          went_back: "{{ rotate_closed.rotations | selectattr('back') | map(attribute='secret') | join(', ') }}"
      run_once: true
      when: rotate_closed.rotations | length > 0

    - name: Update the Prometheus metrics after the rotation
      ansible.builtin.import_role: *metrics
      become: true
      when: inventory_hostname in groups['prometheus'] | default([])
