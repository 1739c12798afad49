---
- name: Check the settings
  ansible.builtin.assert:
    that: __velero_problems | length == 0
    fail_msg: "{{ __velero_problems | join('; ') }}"
    quiet: true
  vars:
    __velero_problems: >-
      {{ ['velero: add this service only to pools with the service kubernetes_apps'] * ('kubernetes_apps' not in group_names)
         + ['velero_hours: must list hours from 0 to 23'] * (not __velero_hours or __velero_hours is not subset(range(24) | map('string')))
         + ['velero_offsite: needs site_offsite'] * (__velero_backups and not __velero_bucket) }}

- name: Apply the schedules and the off-site location
  holdfast.platform.kubernetes_objects:
    name: holdfast-velero
    objects: "{{ __velero_objects }}"
    wait: 0
  run_once: true

# The object store of a restored site lists the old objects, but has lost their contents.
- name: Start a new repository after the loss of the site
  holdfast.platform.velero:
    operation: relocate
    location: default
    prefix: restored-{{ site_restore_planned.journal.started | int }}
  when: site_restore_planned.journal is defined
  run_once: true
