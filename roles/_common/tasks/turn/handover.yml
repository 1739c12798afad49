---
# Runs a service's own tasks/switchover.yml if this host is its leader.
- name: Check whether the host is the leader of {{ __common_switchover_service.key }}
  holdfast.platform.status: &status
    services: ["{{ __common_switchover_service.key }}"]
    timeout: 20
  register: __common_before

- name: Transfer the leadership
  when: __common_before.host.members[__common_switchover_service.key].leader | default(false, true)
  block:
    - name: Run the switchover of {{ __common_switchover_service.key }}
      ansible.builtin.include_role:
        name: "{{ __common_switchover_service.value }}"
        tasks_from: switchover.yml

    - name: Wait until the host is a follower
      holdfast.platform.status: *status
      register: __common_after
      until: __common_after.host.members[__common_switchover_service.key].leader | default(none) is false
      retries: 30
      delay: 2
