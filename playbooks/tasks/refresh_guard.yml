---
# Ends the play unless the members that responded agree that this site is the standby.
- name: Protect the data of an active site
  vars:
    refresh_members: "{{ groups.standby_reachable | map('extract', hostvars) | selectattr('failover_is_standby', 'defined') }}"
  when: refresh_members | length == 0 or refresh_members | rejectattr('failover_is_standby') | length > 0
  block:
    - name: Report that nothing is restored
      ansible.builtin.debug:
        msg: "{{ site_name }} is not the standby, so {{ refresh_service }} keeps its data"
      run_once: true

    - name: Skip the service
      ansible.builtin.meta: end_play
