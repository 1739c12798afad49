---
# Deploys the whole site, with one play for each service in dependency order.
- name: Run the preflight checks
  ansible.builtin.import_playbook: parts/preflight.yml

- name: Deploy every service
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'main') }}"
