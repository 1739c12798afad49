---
minor_changes:
  - A service in another collection can bring its own guard, status, login check and backup listing. Name its module in the descriptor's ``hooks``.
