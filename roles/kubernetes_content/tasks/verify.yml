---
# Each is asked whatever the others say, and all that is wrong is told in one sentence at the end.
- name: Check the cluster
  holdfast.platform.kubernetes_health:
    nodes: "{{ __kubernetes_content_site.identities }}"
    servers: "{{ kubernetes_content_control_planes | holdfast.platform.endpoints(kubernetes_content_api_port) }}"
    dns: "{{ {'address': __kubernetes_content_site.dns_address, 'name': 'kubernetes.default.svc.' ~ kubernetes_content_dns_domain} }}"
    metrics: "{{ kubernetes_content_metrics_replicas | int > 0 }}"
  register: __kubernetes_content_health
  failed_when: false
  run_once: true

- name: Check that nodes are as they are declared
  holdfast.platform.kubernetes_nodes:
    nodes: "{{ __kubernetes_content_site.nodes }}"
  check_mode: true
  register: __kubernetes_content_nodes_now
  changed_when: false
  failed_when: false
  run_once: true

- name: Check that the content is as it is declared, and ready
  holdfast.platform.kubernetes_objects:
    name: "{{ __kubernetes_content_set }}"
    objects: "{{ __kubernetes_content_objects }}"
  check_mode: true
  register: __kubernetes_content_applied
  changed_when: false
  failed_when: false
  run_once: true

- name: Say what enforces network policies
  ansible.builtin.debug:
    msg: >-
      {{ 'flannel does not enforce network policies: they have no effect without site_network_policies: true' if kubernetes_content_cni == 'flannel'
      else "nobody says that the site's own network enforces network policies (kubernetes_content_enforces_policies)" }}
  when: not (kubernetes_content_network_policies | bool or kubernetes_content_enforces_policies | bool)
  run_once: true

- name: Make sure that nothing is wrong
  ansible.builtin.assert:
    that: __kubernetes_content_wrong | length == 0
    fail_msg: "{{ __kubernetes_content_wrong | join('; ') }}"
    quiet: true
  vars:
    __kubernetes_content_differing: "{{ __kubernetes_content_nodes_now.nodes | default([]) }}"
    __kubernetes_content_wrong: >-
      {{ [__kubernetes_content_health.msg | default(''), __kubernetes_content_nodes_now.msg | default(''),
          'not as they are declared: nodes ' ~ __kubernetes_content_differing | join(', ') if __kubernetes_content_differing else '',
          __kubernetes_content_applied.msg | default('')] | select | unique }}
  run_once: true
