---
- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __redis_packages }}"
    minimum: "{{ __redis_minimum }}"
    conflicts: "{{ __redis_conflicts }}"
    users: "{{ ['redis'] if __redis_valkey else [] }}"

- name: Issue the certificates
  holdfast.platform.certificate:
    service: redis
    effects: "{{ {__redis_unit: 'reload'} | combine({} if __redis_shards else {__redis_sentinel_unit: 'restart'}) }}"

- name: Configure Redis
  ansible.builtin.import_tasks: main/configure.yml
