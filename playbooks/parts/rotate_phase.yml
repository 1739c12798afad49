---
# One phase of the rotations that this run has started: first the services, then their clients. A failed or unreachable host stops the run,
# and the next run repeats the phase.
- name: "Enter {{ rotation_phase | default('a phase') }}"
  hosts: all
  strategy: linear
  gather_facts: false
  tags: [always]
  tasks:
    - name: Record the start of the phase
      holdfast.platform.rotation:
        state: entered
        phase: "{{ rotation_phase }}"
        due: "{{ rotate_due | default(false) | bool }}"
      run_once: true
      register: rotate_entered

- name: Run the phase on the affected services
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'rotate') }}"

# These checks need all services of the site to be in the same phase.
- name: Site-wide checks
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tags: [always]
  tasks:
    - name: Skip the checks if the rotation does not affect them
      ansible.builtin.meta: end_play
      when: rotate_entered.services | intersect(['backup_store', 'base']) | length == 0

    - name: Test the certificates of the new and the old CA
      holdfast.platform.trust:
        state: "{{ {'verified': 'accepted', 'drained': 'served', 'retired': 'refused'}[rotation_phase] }}"
      when: rotation_phase in ['verified', 'drained', 'retired'] and lookup('holdfast.platform.rotating', 'pki', rotation_phase) | length > 0

    - name: Test the new client and host keys of the backup stores
      holdfast.platform.sftp_login:
        state: accepted
        logins: "{{ __trials.accepted }}"
      when: __trials.accepted | length > 0
      vars: &trials
        __trials: "{{ lookup('holdfast.platform.backup_rotation', rotation_phase) }}"

    - name: Check that the old SSH keys are rejected
      holdfast.platform.sftp_login:
        state: refused
        logins: "{{ __trials.refused }}"
      when: __trials.refused | length > 0
      vars: *trials

- name: "Finish {{ rotation_phase | default('a phase') }}"
  hosts: all
  strategy: linear
  gather_facts: false
  tags: [always]
  tasks:
    - name: Record the end of the phase
      holdfast.platform.rotation:
        state: finished
        phase: "{{ rotation_phase }}"
      run_once: true
