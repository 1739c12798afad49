---
# A login is tried at every member, so the services that `verify` leaves out for an unreachable host are left out here too.
- name: Log in with what the programs of this host log in with
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ lookup('holdfast.platform.credentials', credentials_files | rejectattr('secret', 'match', __credentials_skipped) | list) }}"
  when: credentials_files | length > 0
  vars:
    __credentials_skipped: "({{ verify_triage.skipped_services | default([]) | join('|') }})/"
