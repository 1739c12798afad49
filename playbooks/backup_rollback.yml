---
# Returns the site's objects in the off-site bucket to their state at backup_rollback_time. docs/operations/offsite.md
- name: Roll back the off-site bucket
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  become: true
  tags: [always]
  tasks:
    - name: Find the reachable hosts
      ansible.builtin.ping:

    - name: Require a bucket, a time and a host
      ansible.builtin.assert:
        that:
          - query('holdfast.platform.offsite', holders=true) | intersect(ansible_play_hosts) | length > 0
          - backup_rollback_time | default('', true) | string | length > 0
        fail_msg: a rollback needs site_offsite in the inventory, a time in backup_rollback_time, and a reachable host of a service with backups
        quiet: true
      run_once: true

    - name: Record the start of the operation
      holdfast.platform.evidence:
        operation: rollback
        service: offsite
        outcome: started
        hosts: "{{ ansible_play_hosts }}"
      run_once: true
      register: backup_rollback_started

    - name: Make the earlier object versions current
      ansible.builtin.import_tasks: tasks/offsite_bucket.yml
      vars: {offsite_operation: rollback, offsite_time: "{{ backup_rollback_time }}"}

    - name: Record the end of the operation
      holdfast.platform.evidence:
        id: "{{ backup_rollback_started.id }}"
        operation: rollback
        service: offsite
        outcome: succeeded
        hosts: "{{ ansible_play_hosts }}"
        metrics: {target: "{{ backup_rollback_time }}", restored: "{{ offsite_result.restored }}", hidden: "{{ offsite_result.hidden }}"}
      run_once: true

    - name: Show the result
      ansible.builtin.debug:
        msg: "{{ offsite_result.restored }} deleted or overwritten objects restored, {{ offsite_result.hidden }} newer objects hidden"
      run_once: true
