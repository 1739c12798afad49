---
# Variables of the `turn` entry point.
__common_turn: "{{ turn_plan.turns[inventory_hostname] }}"  # noqa: var-naming[no-role-prefix]
__common_services: "{{ [turn_plan.service] | select | list }}"  # noqa: var-naming[no-role-prefix]
__common_silenced: >-  # noqa: var-naming[no-role-prefix]
  {{ {'host': inventory_hostname} | combine({'service': turn_plan.service} if turn_plan.service else {}) }}
