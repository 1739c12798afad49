---
# Only the off-site bucket outlives the site.
__velero_backups: "{{ velero_offsite | bool }}"
__velero_bucket: "{{ lookup('holdfast.platform.offsite', 'velero') if __velero_backups else {} }}"
__velero_hours: "{{ velero_hours | holdfast.platform.listed | map('string') | list }}"
__velero_timeout: "{{ velero_timeout | holdfast.platform.typed('velero_timeout') }}"
__velero_objects: "{{ lookup('ansible.builtin.template', '_objects.yml.j2') | from_yaml }}"
