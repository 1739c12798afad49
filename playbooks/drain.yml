---
# Drains Kubernetes nodes before host maintenance, and uncordons them afterwards: holdfast drain --zone b, holdfast undrain --zone b. Their alerts are
# silenced in between.
#   drain_zone or drain_host: the nodes    drain_state: drained (default) or released    drain_timeout: seconds for each node
#   drain_for: the duration of the silence (default 1h)
- name: Kubernetes nodes
  hosts: kubernetes
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Check that a node is selected
      ansible.builtin.assert:
        that: drain_nodes | length > 0
        fail_msg: "neither drain_zone ({{ drain_zone | default('') }}) nor drain_host ({{ drain_host | default('') }}) matches a node; nothing was changed"
        quiet: true
      run_once: true
      vars: &vars
        drain_known: "{{ lookup('holdfast.platform.hosts', 'kubernetes_node') }}"
        drain_nodes: >-
          {{ drain_known | selectattr('zone', 'equalto', drain_zone | default('')) | map(attribute='name')
          | union(drain_known | map(attribute='name') | intersect([drain_host | default('')])) }}

    # Ansible drops an unreachable host here, before `run_once` can choose it.
    - name: Check which control plane nodes are reachable
      ansible.builtin.ping:

    - name: Silence or unsilence the alerts of the nodes
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: silenced.yml
      vars:
        <<: *vars
        silenced_state: "{{ 'absent' if drain_state | default('drained') == 'released' else 'present' }}"
        silenced_labels: {host: "{{ drain_nodes }}"}
        silenced_for: "{{ drain_for | default('') }}"
        silenced_why: drain

    - name: Drain or uncordon the nodes
      holdfast.platform.kubernetes_drain:
        state: "{{ drain_state | default('drained') }}"
        nodes: "{{ drain_nodes }}"
        timeout: "{{ drain_timeout | default(300) }}"
      run_once: true
      vars: *vars
      register: drain_done

    - name: Show the affected pods or nodes
      ansible.builtin.debug:
        msg: "{{ drain_done.pods | default(drain_done.nodes) }}"
      run_once: true
