---
- name: Write the application credential files
  holdfast.platform.credentials:
    credentials: "{{ lookup('holdfast.platform.credentials', credentials_files) }}"
  when: not __credentials_unneeded
