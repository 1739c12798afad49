---
- name: Write the application credential files
  holdfast.platform.credentials:
    credentials: "{{ lookup('holdfast.platform.credentials', credentials_files) }}"
  when: credentials_files | length > 0
