---
# Quorum is permanently lost. The survivor continues as a single-member cluster, and the next deployment joins the other nodes.
- name: Restart the survivor as a single-member cluster
  holdfast.platform.kubernetes_survivor:
    peers: "{{ __kubernetes_etcd_members | dict2items | rejectattr('key', 'equalto', inventory_hostname) | items2dict }}"
    server: "{{ __kubernetes_local_server }}"
  module_defaults:
    group/holdfast.platform.etcd: "{{ __kubernetes_access | combine({'endpoints': ['https://127.0.0.1:2379']}) }}"
  when: inventory_hostname == kubernetes_restore_time
  register: __kubernetes_survivor

- name: Record the results for the audit log
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      member: "{{ kubernetes_restore_time }}"
      revision: "{{ hostvars[kubernetes_restore_time].__kubernetes_survivor.revision }}"
  run_once: true
