---
- name: Kubernetes nodes
  hosts: kubernetes_node
  gather_facts: false
  become: true
  tasks:
    - name: Verify
      ansible.builtin.import_role:
        name: holdfast.platform.kubernetes_node
        tasks_from: verify.yml

- name: Kubernetes control planes
  hosts: kubernetes
  gather_facts: false
  become: true
  tasks:
    - name: Verify
      ansible.builtin.import_role:
        name: holdfast.platform.kubernetes
        tasks_from: verify.yml

- name: Kubernetes workers
  hosts: kubernetes_worker
  gather_facts: false
  become: true
  tasks:
    - name: Verify
      ansible.builtin.import_role:
        name: holdfast.platform.kubernetes_worker
        tasks_from: verify.yml

- name: Kubernetes content
  hosts: kubernetes_content
  gather_facts: false
  become: true
  tasks:
    - name: Verify
      ansible.builtin.import_role:
        name: holdfast.platform.kubernetes_content
        tasks_from: verify.yml

- name: Run the external tests
  ansible.builtin.import_playbook: ../shared/testinfra.yml
