---
# Summarizes an upgrade from the results of the `upgrade` module on each member.
- name: Record the upgrade statistics
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      members: "{{ upgrade_summary_results | selectattr('changed') | length }}"
      switchovers: "{{ upgrade_summary_results | selectattr('successor', 'defined') | selectattr('successor') | length }}"
      packages: "{{ upgrade_summary_results | map(attribute='packages', default=[]) | flatten | unique | join(', ') }}"
  run_once: true

- name: Show the upgrade summary
  ansible.builtin.debug:
    msg: >-
      {{ recorded_metrics.members | int | ternary(
      ansible_check_mode | ternary('would upgrade ', 'upgraded ') ~ recorded_metrics.members ~ ' members: ' ~ recorded_metrics.packages,
      'no newer packages: no member was changed') }}
  run_once: true
