---
# The lock file's version: a copy of the data first, then one server at a time, the leader last. Run again, it goes on where it was cut off.
- name: Make sure that the cluster is whole
  holdfast.platform.consul_health:
    upgrading: true
  module_defaults:
    holdfast.platform.consul_health: "{{ __consul_access }}"
  run_once: true
  any_errors_fatal: true
  register: __consul_health

- name: Refuse an unsupported change of version
  holdfast.platform.consul_info:
    members: "{{ __consul_urls }}"
    kind: server
    version: "{{ __consul_version }}"
    upgrade: true
  run_once: true
  any_errors_fatal: true

- name: Upgrade server by server
  module_defaults:
    holdfast.platform.artifact:
      names: [consul]
      url: "{{ consul_mirror_url }}"
      directory: "{{ mirror_directory | default(omit) }}"
      lock: "{{ mirror_lock | default(omit) }}"
  block:
    - name: Fetch the program
      holdfast.platform.artifact:
        state: fetched
      any_errors_fatal: true # or the servers that can would go ahead, and the cluster would have two versions

    # A newer version writes its data so that the older one can't read them: there is no way back but a copy.
    - name: Copy the cluster before its program changes
      ansible.builtin.include_tasks: backup.yml
      when: [__consul_backups, __consul_stale | length > 0]

    - name: Bring the program into use
      holdfast.platform.artifact:
      register: __consul_program

    # Followers first: the guard lets the leader wait for them.
    - name: Start the servers anew
      holdfast.platform.member:
        service: consul
        units: ["{{ __consul_unit }}"]
        effects: "{{ {__consul_unit: 'restart'} if __consul_program.programs or inventory_hostname in __consul_stale else {} }}"
        guard: "{{ __consul_guard }}"
      register: __consul_renewed

- name: Record what was done
  ansible.builtin.set_fact:
    recorded_figures: # noqa: var-naming[no-role-prefix]
      members: "{{ ansible_play_hosts | map('extract', hostvars, '__consul_renewed') | selectattr('changed') | length }}"
      version: "{{ __consul_version }}"
  run_once: true

- name: Tell what was done
  ansible.builtin.debug:
    msg: "Consul {{ __consul_version }}: {{ recorded_figures.members }} servers started anew"
  run_once: true
