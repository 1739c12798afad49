---
# Upgrade to the site's version, one member at a time. A rerun resumes an interrupted upgrade.
- name: Perform a rolling upgrade
  any_errors_fatal: true
  module_defaults:
    holdfast.platform.artifact:
      names: [jaeger]
      url: "{{ jaeger_mirror_url }}"
      directory: "{{ mirror_directory | default(omit) }}"
      lock: "{{ mirror_lock | default(omit) }}"
  block:
    - name: Check that every member is ready
      holdfast.platform.host_health:
        urls: ["{{ __jaeger_ready | combine({'failure_message': 'nothing was upgraded: Jaeger is not ready; deploy it first'}) }}"]

    - name: Download the new binary
      holdfast.platform.artifact:
        state: fetched
      register: __jaeger_fetched

    - name: Validate the configuration with the new binary
      holdfast.platform.host_health:
        checks:
          - argv: ["{{ __jaeger_fetched.places.jaeger }}/jaeger", validate, "--config={{ __jaeger_directory }}/jaeger.json"]
            expect: ^
            failure_message: "nothing was upgraded: the new version of Jaeger rejects the configuration"
      when: not (ansible_check_mode and __jaeger_fetched is changed)

    # An interrupted upgrade may have activated the binary but left the old process running.
    - name: Find the running process
      ansible.builtin.systemd_service:
        name: "{{ __jaeger_unit }}"
      register: __jaeger_service

    - name: Find the running binary
      ansible.builtin.stat:
        path: /proc/{{ __jaeger_service.status.MainPID }}/exe
        get_checksum: false
      register: __jaeger_process

    - name: Decide whether the member needs a restart
      ansible.builtin.set_fact:
        __jaeger_outdated: "{{ __jaeger_process.stat.lnk_target | default('') | dirname | basename != __jaeger_fetched.places.jaeger | basename }}"

    - name: Upgrade each member in turn
      ansible.builtin.include_tasks: upgrade/member.yml
      loop: "{{ ansible_play_hosts }}"
      loop_control: {loop_var: __jaeger_member}

- name: Record the result of the upgrade
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      members: "{{ ansible_play_hosts | map('extract', hostvars, '__jaeger_outdated') | select | length }}"
      version: "{{ lookup('holdfast.platform.artifact', 'jaeger') }}"
  run_once: true

- name: Show the result of the upgrade
  ansible.builtin.debug:
    msg: "Jaeger {{ recorded_metrics.version }}: {{ recorded_metrics.members }} members {{ 'would restart' if ansible_check_mode else 'restarted' }}"
  run_once: true
