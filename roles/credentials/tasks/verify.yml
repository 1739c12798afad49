---
# Logins are tested against every member, so services that `verify` skips because of an unreachable host are skipped here too.
- name: Log in with the application credentials
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ lookup('holdfast.platform.credentials', credentials_files | rejectattr('secret', 'match', __credentials_skipped) | list) }}"
  when: credentials_files | length > 0
  vars:
    __credentials_skipped: "({{ verify_triage.skipped_services | default([]) | join('|') }})/"
