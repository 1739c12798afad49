---
# During a rotation, a user has two accounts with the same ACLs. New certificates need a rolling restart.
- name: Lock out other controllers
  holdfast.platform.rotation:
    state: fenced
    owner: kafka
    take_over: "{{ kafka_rotation_take_over }}"
  when: lookup('holdfast.platform.rotating', 'kafka', kafka_rotation_phase) | length > 0

- name: Apply the passwords and certificates of this phase
  ansible.builtin.include_tasks: main.yml
  when: kafka_rotation_phase in ['added', 'switched', 'retired']

# Kafka has no request that lists a user's connections.
- name: Give clients time to switch to the new password
  ansible.builtin.wait_for:
    timeout: "{{ kafka_rotation_drain | holdfast.platform.typed('kafka_rotation_drain') }}"
  when: lookup('holdfast.platform.accounts', 'kafka', __kafka_site.kafka_users, drained=true) | length > 0
  run_once: true
