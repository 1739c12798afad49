---
# Empties nodes of Kubernetes before their hosts are worked at, and lets them have pods again: holdfast drain --zone b, holdfast undrain --zone b. Meanwhile
# nobody is told of them.
#   drain_zone or drain_host: whom    drain_state: drained (default) or released    drain_timeout: seconds for each
#   drain_for: how long nobody is told (default 1h)
- name: Kubernetes nodes
  hosts: kubernetes
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Make sure that somebody is named
      ansible.builtin.assert:
        that: drain_nodes | length > 0
        fail_msg: "neither drain_zone ({{ drain_zone | default('') }}) nor drain_host ({{ drain_host | default('') }}) names a node; nothing was done"
        quiet: true
      run_once: true
      vars: &vars
        drain_known: "{{ lookup('holdfast.platform.hosts', 'kubernetes_node') }}"
        drain_nodes: >-
          {{ drain_known | selectattr('zone', 'equalto', drain_zone | default('')) | map(attribute='name')
          | union(drain_known | map(attribute='name') | intersect([drain_host | default('')])) }}

    - name: Silence their alerts, or let them through again
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: silenced.yml
      vars:
        <<: *vars
        silenced_state: "{{ 'absent' if drain_state | default('drained') == 'released' else 'present' }}"
        silenced_labels: {host: "{{ drain_nodes }}"}
        silenced_for: "{{ drain_for | default('') }}"
        silenced_why: drain

    - name: Drain them, or let them have pods again
      holdfast.platform.kubernetes_drain:
        state: "{{ drain_state | default('drained') }}"
        nodes: "{{ drain_nodes }}"
        timeout: "{{ drain_timeout | default(300) }}"
      run_once: true
      vars: *vars
      register: drain_done

    - name: Tell what was done
      ansible.builtin.debug:
        msg: "{{ drain_done.pods | default(drain_done.nodes) }}"
      run_once: true
