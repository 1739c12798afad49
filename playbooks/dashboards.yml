---
# Read-only: the dashboards of all services, with the metrics of the last hours, as one self-contained HTML page.
- name: Check the metrics source
  hosts: all
  strategy: linear
  gather_facts: false
  tasks:
    - name: Check that the site has Prometheus
      ansible.builtin.assert:
        that: groups['prometheus'] | default([]) | length > 0
        fail_msg: this site has no Prometheus, so there are no metrics to show
        quiet: true
      run_once: true

- name: Dashboards
  hosts: prometheus
  strategy: linear
  gather_facts: false
  vars:
    dashboards_found: "{{ lookup('holdfast.platform.catalog', 'dashboards') }}"
  tasks:
    # A member that is down or partitioned does not matter, because each member has all metrics.
    - name: Query the metrics
      holdfast.platform.prometheus_query:
        url: "{{ own | holdfast.platform.endpoints(lookup('holdfast.platform.port', 'prometheus', 'web')) | first }}"
        user: "{{ lookup('holdfast.platform.user', 'prometheus/web', 'admin') }}"
        password: "{{ lookup('holdfast.platform.secret', 'prometheus/web') }}"
        ca: /etc/holdfast/ca.crt
        queries: "{{ dashboards_found | map(attribute='panels') | flatten | map(attribute='query') | unique }}"
        hours: "{{ dashboards_hours | default(6) }}"
        trim: true
      vars:
        own: "{{ lookup('holdfast.platform.hosts', 'prometheus') | selectattr('name', 'equalto', inventory_hostname) }}"
      register: dashboards_asked
      failed_when: false
      ignore_unreachable: true

    - name: Write the dashboard page
      ansible.builtin.copy:
        content: >-
          {{ ansible_play_hosts_all | map('extract', hostvars, 'dashboards_asked')
          | holdfast.platform.dashboard_page(dashboards_found, lookup('holdfast.platform.hosts', 'site'), site_name | default('Holdfast')) }}
        dest: "{{ dashboards_file | default(lookup('env', 'PWD') ~ '/dashboards.html') }}"
        mode: "0644"
      diff: false
      delegate_to: localhost
      run_once: true
      register: dashboards_written

    - name: Show the path of the dashboard page
      ansible.builtin.debug:
        msg: "{{ dashboards_written.dest }}"
      run_once: true
