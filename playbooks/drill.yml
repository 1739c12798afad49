---
# Tests a restore of the latest backup. Runs only for explicitly selected services. docs/operations/drill.md
#   site_service: the services, or `all`    drill_timeout: seconds for a temporary server to load the backup
# PostgreSQL: restores onto hosts that are not members, either the pool `spare` or the group in drill_group.
# Other services: restore on one member, separately from the live data.
- name: Run the restore drills of the selected services
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'drill') }}"

- name: Drill results
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  become: true
  tags: [always]
  tasks:
    - name: Summarize the drills
      holdfast.platform.drill_summary:
        services: "{{ site_service | default([], true) }}"
        outcomes: "{{ dict(groups['all'] | zip(groups['all'] | map('extract', hostvars) | map(attribute='drill_outcomes', default={}))) }}"
      run_once: true
      register: drill_summarized

    - name: Show the result of each drill
      ansible.builtin.debug:
        msg: "{{ drill_summarized.lines }}"
      when: drill_summarized.lines | length > (0 if ansible_check_mode else 1)
      run_once: true

    - name: Update the restore test metrics for Prometheus
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: site_metrics.yml
      when: drill_summarized.passed | length > 0 and inventory_hostname in groups['prometheus'] | default([])

    - name: Report the hosts that a drill could not reach
      ansible.builtin.ping:
      when: drill_contact.unreachable | default(false)

    - name: Fail unless every drill passed
      ansible.builtin.fail:
        msg: "{{ drill_summarized.problems | join('\n') }}"
      when: drill_summarized.problems | length > 0
      run_once: true
