---
# Every check runs, even if another one fails. The last task reports all problems in one message.
- name: Check the cluster
  holdfast.platform.kubernetes_health:
    nodes: "{{ __kubernetes_content_site.identities }}"
    servers: "{{ kubernetes_content_control_planes | holdfast.platform.endpoints(kubernetes_content_api_port) }}"
    dns: "{{ {'address': __kubernetes_content_site.dns_address, 'name': 'kubernetes.default.svc.' ~ kubernetes_content_dns_domain} }}"
    metrics: "{{ kubernetes_content_metrics_replicas | int > 0 }}"
  register: __kubernetes_content_health
  failed_when: false
  run_once: true

- name: Check that the nodes match the inventory
  holdfast.platform.kubernetes_nodes:
    nodes: "{{ __kubernetes_content_site.nodes }}"
  check_mode: true
  register: __kubernetes_content_node_check
  changed_when: false
  failed_when: false
  run_once: true

- name: Check that the managed objects match the inventory and are ready
  holdfast.platform.kubernetes_objects:
    name: "{{ __kubernetes_content_set }}"
    objects: "{{ __kubernetes_content_objects }}"
  check_mode: true
  register: __kubernetes_content_applied
  changed_when: false
  failed_when: false
  run_once: true

- name: Warn that network policies may not be enforced
  ansible.builtin.debug:
    msg: >-
      {{ 'flannel does not enforce network policies: they have no effect without site_network_policies: true' if kubernetes_content_cni == 'flannel'
      else "the custom CNI plugin is not declared to enforce network policies (kubernetes_content_enforces_policies)" }}
  when: not (kubernetes_content_network_policies | bool or kubernetes_content_enforces_policies | bool)
  run_once: true

- name: Fail if any check found a problem
  ansible.builtin.assert:
    that: __kubernetes_content_problems | length == 0
    fail_msg: "{{ __kubernetes_content_problems | join('; ') }}"
    quiet: true
  vars:
    __kubernetes_content_drifted: "{{ __kubernetes_content_node_check.nodes | default([]) }}"
    __kubernetes_content_problems: >-
      {{ [__kubernetes_content_health.msg | default(''), __kubernetes_content_node_check.msg | default(''),
          'drift from the inventory: nodes ' ~ __kubernetes_content_drifted | join(', ') if __kubernetes_content_drifted else '',
          __kubernetes_content_applied.msg | default('')] | select | unique }}
  run_once: true
