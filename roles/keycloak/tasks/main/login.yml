---
- name: Check the database login
  block:
    - name: Log in to the database
      holdfast.platform.credentials:
        state: accepted
        credentials: ["{{ __keycloak_login }}"]
  rescue:
    - name: Report the failed login
      ansible.builtin.fail:
        msg: >-
          Keycloak cannot log in: {{ ansible_failed_result.msg }}.
          Check that PostgreSQL is up. If the database `keycloak` or the role `keycloak_app` is missing, declare both and deploy postgresql.
