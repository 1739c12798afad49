---
- name: Form the cluster
  module_defaults:
    holdfast.platform.vault_member: "{{ __vault_access | combine({'name': inventory_hostname}) }}"
    holdfast.platform.vault_keys: "{{ __vault_access | combine({'name': inventory_hostname}) }}"
  any_errors_fatal: true
  block:
    - name: Find out whether a cluster exists
      holdfast.platform.vault_member:
        state: inspected
      register: __vault_found

    - name: Require all members to be in this run
      ansible.builtin.assert:
        that: __vault_names | difference(ansible_play_hosts) | length == 0
        fail_msg: >-
          no Vault member has data, and {{ __vault_names | difference(ansible_play_hosts) | join(', ') }} is not part of this run.
          Bootstrapping a new cluster needs all members in one run (without --limit)
        quiet: true
      when: not __vault_found.exists
      run_once: true

    - name: Refuse to bootstrap if backups of a previous cluster exist
      holdfast.platform.restic:
        settings: "{{ __vault_backup }}"
        operation: assert_empty
        confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
      when: [not __vault_found.exists, __vault_backups, not __vault_restoring | default(false)]
      run_once: true

    - name: Initialize the first member and store the key shares
      holdfast.platform.vault_keys:
        operation: initialize
      when: __vault_found.pending if __vault_found.exists else inventory_hostname == __vault_names | min

    - name: Join the cluster and wait to become a voter
      holdfast.platform.vault_member:
        state: joined
