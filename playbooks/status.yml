---
# Read-only: whether each service is healthy, degraded or down. docs/operations/status.md
#   site_service: only these services    status_timeout: seconds until a host counts as unreachable
#   status_width: the output width in columns    site_result_file: write the result there as JSON, and succeed regardless of the state
- name: Status
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  become: true
  tags: [always]
  tasks:
    - name: Collect the status of each host
      holdfast.platform.status:
        services: "{{ site_service | default([], true) }}"
        timeout: "{{ status_timeout | default(omit, true) }}"
      register: status_collected

    - name: Summarize the status of the site
      holdfast.platform.status:
        operation: report
        services: "{{ site_service | default([], true) }}"
        survey: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['status_collected', 'host']))) }}"
        width: "{{ status_width | default(omit, true) }}"
      run_once: true
      register: status_reported

    - name: Show the status
      ansible.builtin.debug:
        msg: "{{ status_reported.lines }}"
      when: status_reported.lines | length > 0
      run_once: true

    - name: Fail unless the site is healthy
      ansible.builtin.fail:
        msg: the site is {{ status_reported.status.state }}
      when: status_reported.lines | length > 0 and status_reported.status.state != 'healthy'
      run_once: true
