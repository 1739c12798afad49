---
# Read-only: queries the hosts' logs from the site's log backend.
#   logs_since, logs_last, logs_service, logs_host, logs_zone, logs_level, logs_request, logs_text: see the options of the `logs` module
- name: Logs
  hosts: "{{ groups['loki'] | default([]) or groups['logs'] | default([]) or 'all' }}"
  strategy: linear
  gather_facts: false
  become: true
  vars:
    store: "{{ 'loki' if groups['loki'] | default([]) else 'elasticsearch' }}"
    members: "{{ lookup('holdfast.platform.hosts', store) }}"
    http: "{{ lookup('holdfast.platform.port', store, 'http') }}"
    login: "{{ lookup('holdfast.platform.credentials', [{'secret': 'logs/keeper', 'user': 'holdfast-logs-keeper', 'login': {}}]) | first }}"
    elasticsearch: {user: "{{ login.user }}", password: "{{ login.password }}"}
    loki:
      store: loki
      certificate: /etc/holdfast/pki/loki/loki.crt
      key: /etc/holdfast/pki/loki/loki.key
      tenant: "{{ collector_loki_tenant | default('') }}"
  tasks:
    - name: Check that the site has a log backend
      ansible.builtin.assert:
        that: (groups['logs'] | default([]) + groups['loki'] | default([])) | length > 0
        fail_msg: this site has no log backend; add the service `logs` to the Elasticsearch members
        quiet: true
      run_once: true

    # Try the hosts in order until one is reachable.
    - name: Query the logs
      holdfast.platform.logs:
        members: "{{ dict(members | map(attribute='name') | zip(members | holdfast.platform.endpoints(http))) }}"
        ca: /etc/holdfast/ca.crt
        since: "{{ logs_since | default('1h', true) }}"
        last: "{{ logs_last | default(200, true) }}"
        level: "{{ logs_level | default('') }}"
        service: "{{ logs_service | default('') }}"
        host: "{{ logs_host | default('') }}"
        zone: "{{ logs_zone | default('') }}"
        request: "{{ logs_request | default('') }}"
        text: "{{ logs_text | default('') }}"
      module_defaults:
        holdfast.platform.logs: "{{ loki if store == 'loki' else elasticsearch }}"
      delegate_to: "{{ item }}"
      loop: "{{ ansible_play_hosts_all }}"
      loop_control: {break_when: not logs_read.unreachable | default(false)}
      when: &queried inventory_hostname == ansible_play_hosts_all[0]
      ignore_unreachable: true
      register: logs_read

    - name: Check that a host was reachable
      ansible.builtin.assert:
        that: logs_answer is not unreachable
        fail_msg: "cannot query the logs, because none of {{ ansible_play_hosts_all | join(', ') }} is reachable: {{ logs_answer.msg | default('') }}"
        quiet: true
      when: *queried
      vars: &answer
        logs_answer: "{{ logs_read.results[-1] }}"

    - name: Show the logs
      ansible.builtin.debug:
        msg: "{{ logs_answer.lines | join('\n') | default('no log records', true) }}"
      when: *queried
      vars: *answer
