---
__ledger_guard: "{{ lookup('holdfast.platform.guard', 'ledger', lock=false) | combine(ledger_connection, recursive=true) }}"
