---
# Without this file, Molecule skips all side effects, including the idempotence checks.
- name: Inject a fault
  hosts: NAME
  gather_facts: false
  become: true
  tasks:
    - name: Stop the service
      ansible.builtin.systemd_service:
        name: haproxy.service
        state: stopped

- name: Repair the service
  ansible.builtin.import_playbook: converge.yml

- name: Verify the service
  ansible.builtin.import_playbook: verify.yml
