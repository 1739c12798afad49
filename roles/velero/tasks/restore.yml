---
- name: Restore the claims into new volumes
  holdfast.platform.velero:
    operation: restore
    backup: "{{ velero_restore_time }}"
    location: "{{ velero_restore_repository or ('offsite' if site_restore_planned is defined else '') }}"
    namespaces: "{{ velero_restore_namespaces | holdfast.platform.listed }}"
    timeout: "{{ __velero_timeout }}"
  run_once: true
  register: __velero_restored

- name: Record the restore in the audit log
  ansible.builtin.set_fact:
    recorded_metrics: "{{ __velero_restored.statistics }}" # noqa: var-naming[no-role-prefix]
  run_once: true

- name: Show the restore summary
  ansible.builtin.debug:
    msg: "{{ __velero_restored.summary }}"
  run_once: true
