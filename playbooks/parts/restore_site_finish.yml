---
- name: Finish
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Measure the RTO and the RPO
      holdfast.platform.site_restore:
        operation: summarize
      run_once: true
      register: site_restore_summary

    - name: Record the end of the operation
      holdfast.platform.evidence:
        id: "{{ site_restore_recorded.id }}"
        operation: restore
        service: site
        outcome: succeeded
        hosts: "{{ ansible_play_hosts_all }}"
        metrics: "{{ site_restore_summary.metrics }}"
      run_once: true

    - name: Witness the end record on the hosts
      holdfast.platform.evidence:
        state: witnessed

    - name: Remove the plan from every host
      holdfast.platform.site_restore:
        operation: finish

    - name: Show the RTO and the RPO
      ansible.builtin.debug:
        msg: "{{ site_restore_summary.lines }}"
      when: site_restore_summary.lines | length > 0
      run_once: true
