---
major_changes:
  - The playbooks ``status``, ``reboot``, ``restart``, ``switchover``, ``backup_list`` and ``connect`` work for every service, including a site's own.
minor_changes:
  - Playbooks select their service with the extra variable ``site_service``. ``--tags`` keeps working.
  - Descriptors have the keys ``units``, ``leader`` and ``connect``, and the verbs ``maintenance`` and ``switchover``.
  - The playbook ``verify`` ends with the status summary. It leaves out the checks that would only wait for an unreachable host, and names them.
