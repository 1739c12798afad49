---
# Stopped members are also started, because a join needs all members.
- name: Start the new and stopped members
  holdfast.platform.member:
    service: rabbitmq
    units: ["{{ __rabbitmq_unit }}"]
    ready: "{{ __rabbitmq_ready }}"
    guard: "{{ __rabbitmq_guard }}"
    timeout: 300
  when: __rabbitmq_member.begins or not __rabbitmq_member.runs

# Other new members are excluded as join targets: each is a standalone cluster until it joins.
- name: Join the new member to the cluster
  holdfast.platform.rabbitmq_member:
    state: joined
    members: "{{ __rabbitmq_urls | dict2items | rejectattr('key', 'in', __rabbitmq_new) | items2dict }}"
  when: __rabbitmq_member.begins
  throttle: 1
  vars:
    __rabbitmq_new: >-
      {{ ansible_play_hosts | difference([inventory_hostname]) | map('extract', hostvars) | selectattr('__rabbitmq_member.standing', 'defined')
      | selectattr('__rabbitmq_member.standing', 'equalto', 'joinable') | map(attribute='inventory_hostname') }}
