---
- name: Check the database login
  block:
    - name: Log in to the metadata database
      holdfast.platform.credentials:
        state: accepted
        credentials: "{{ lookup('holdfast.platform.credentials', __object_store_database_logins) }}"
  rescue:
    - name: Report the failed login
      ansible.builtin.fail:
        msg: >-
          The object store cannot log in to PostgreSQL: {{ ansible_failed_result.msg }}. Check that PostgreSQL is up. If the database
          `object_store` or the role `object_store_app` is missing, declare both and deploy postgresql.
