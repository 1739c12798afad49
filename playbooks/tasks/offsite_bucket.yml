---
# Runs on one host that takes backups, so that the bucket's key reaches no other host. Skipped without a bucket or such a host.
- name: "Off-site bucket: {{ offsite_operation }}"
  holdfast.platform.offsite_bucket:
    operation: "{{ offsite_operation }}"
    bucket: "{{ lookup('holdfast.platform.offsite') }}"
    time: "{{ offsite_time | default(omit) }}"
  vars:
    offsite_holders: "{{ query('holdfast.platform.offsite', holders=true) | select('in', offsite_hosts | default(ansible_play_hosts)) }}"
  delegate_to: "{{ offsite_holders | first | default(inventory_hostname) }}"
  when: offsite_holders | length > 0
  run_once: true
  register: offsite_result
