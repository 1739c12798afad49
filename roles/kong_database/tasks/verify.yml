---
- name: Log in to the database with Kong's credentials
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ lookup('holdfast.platform.credentials', __kong_database_logins) }}"
