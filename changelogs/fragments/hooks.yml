---
minor_changes:
  - A module in another collection can manage objects behind a REST API with ``reconcile`` from ``module_utils.service``.
  - A service in another collection can bring its own guard, status, login check and backup listing. Name its module in the descriptor's ``hooks``.
