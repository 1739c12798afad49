---
- name: Validate the seal, policies, secrets engines and auth methods
  ansible.builtin.assert:
    that: [__vault_problems | length == 0, not vault_databases or __vault_database_hosts | length > 0]
    fail_msg: "{{ __vault_problems or 'vault_databases: the site has no PostgreSQL; add the service postgresql to site.yml' }}"
    quiet: true
  run_once: true
  any_errors_fatal: true
