---
# The guard waits until a restarted member knows all running members, and a primary may need the new member as its successor.
- name: Start the servers that are not running
  holdfast.platform.member:
    service: redis
    units: ["{{ __redis_unit }}"]
    effects: "{{ {__redis_unit: 'restart'} if __redis_member.standing == 'joinable' else {} }}"
    guard: "{{ __redis_guard }}"

- name: Join the new members to their shards
  holdfast.platform.redis_shards:
  run_once: true
