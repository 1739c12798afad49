---
# A host that is down must not block a failover, so later plays run on the group standby_reachable.
- name: Find the reachable hosts
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  become: true
  tags: [always]
  tasks:
    - name: Require another site
      ansible.builtin.assert:
        that: site_peer is defined
        fail_msg: this site has no standby and is none. Set `standby` in the primary's site.yml, and `standby_of` in the standby's
        quiet: true
      run_once: true
      any_errors_fatal: true

    - name: Connect to the host
      ansible.builtin.ping:
      vars:
        ansible_ssh_timeout: "{{ standby_connect_timeout | default(10) }}"
      ignore_unreachable: true
      register: standby_ping

    - name: Group the hosts that responded
      ansible.builtin.group_by:
        key: "standby_{{ 'unreachable' if standby_ping is unreachable else 'reachable' }}"
      changed_when: false

    - name: Require a member of each replicated service
      ansible.builtin.assert:
        that: site_peer.members | map('extract', groups) | map('intersect', groups.standby_reachable | default([])) | reject | length == 0
        fail_msg: "no member of {{ site_peer.members | join(' or ') }} is reachable in {{ site_name }}. Nothing was changed"
        quiet: true
      run_once: true
      any_errors_fatal: true
