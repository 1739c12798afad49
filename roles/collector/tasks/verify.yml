---
- name: Check the collector if the site has a log backend
  when: __collector_enabled
  block:
    - name: Generate the test record
      ansible.builtin.set_fact:
        __collector_marker: "delivery check {{ now().strftime('%s%f') }}"
      run_once: true

    - name: Check the collector unit and its log files
      holdfast.platform.collector_health:
        unit: "{{ __collector_unit }}"
        files: "{{ __collector_patterns }}"
        marker: "{{ __collector_marker }}"
      register: __collector_health

    # The next task reports the result, for each host separately.
    - name: Wait for the test record of each host
      holdfast.platform.logs:
        state: verified
        hosts: "{{ __collector_marked }}"
        text: "{{ __collector_marker }}"
        timeout: "{{ __collector_timeout }}"
      module_defaults:
        holdfast.platform.logs: "{{ __collector_search_loki if __collector_loki else __collector_search_elasticsearch }}"
      delegate_to: "{{ (__collector_backend_hosts | select('in', __collector_marked) + __collector_backend_hosts + [inventory_hostname]) | first }}"
      when: __collector_backend_hosts | length > 0
      run_once: true
      ignore_unreachable: true
      failed_when: false
      register: __collector_search

    - name: Check log delivery
      ansible.builtin.assert:
        that: inventory_hostname not in __collector_search.silent | default([inventory_hostname])
        fail_msg: >-
          {{ 'log delivery has stalled: a test record did not arrive within ' ~ __collector_timeout ~ ' s. See journalctl -u holdfast-collector'
          if __collector_search.silent is defined else 'cannot search the logs: ' ~ __collector_search.msg | default('no response') }}
        quiet: true
      when: __collector_backend_hosts | length > 0
