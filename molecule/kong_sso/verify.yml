---
# Kong's verify playbook runs as one of the tests, because it correctly fails until the test backends are started.
- name: Run the Testinfra tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
