---
- name: Verify the site
  ansible.builtin.import_playbook: ../../playbooks/verify.yml

- name: Run the read-only tests of each service
  ansible.builtin.import_playbook: ../shared/testinfra.yml
  vars:
    testinfra_site: true
