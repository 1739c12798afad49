---
- name: Restart the member
  holdfast.platform.member:
    service: ledger
    units: []
    effects: {ledger.service: restart}
    guard: "{{ __ledger_guard }}"
  register: ledger_run
