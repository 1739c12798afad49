---
# Summarizes an upgrade from the results of the `upgrade` module on each member.
- name: Record the upgrade statistics
  ansible.builtin.set_fact:
    recorded_figures: # noqa: var-naming[no-role-prefix]
      members: "{{ told_results | selectattr('changed') | length }}"
      switchovers: "{{ told_results | selectattr('successor', 'defined') | selectattr('successor') | length }}"
      packages: "{{ (told_results | map(attribute='packages', default=[]) | flatten | unique | join(', '))[:200] }}"
  run_once: true

- name: Show the upgrade summary
  ansible.builtin.debug:
    msg: >-
      {{ recorded_figures.members | int | ternary(
      ansible_check_mode | ternary('would upgrade ', 'upgraded ') ~ recorded_figures.members ~ ' members: ' ~ recorded_figures.packages,
      'no newer packages: no member was changed') }}
  run_once: true
