---
# Of the entry point `turn`.
__common_turn: "{{ turn_plan.turns[inventory_hostname] }}"
__common_services: "{{ [turn_plan.service] | select | list }}"
__common_silenced: "{{ {'host': inventory_hostname} | combine({'service': turn_plan.service} if turn_plan.service else {}) }}"
