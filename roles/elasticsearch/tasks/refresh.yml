---
# On a standby site. See docs/operations/standby.md.
- name: Report that the cluster does not follow the active site
  ansible.builtin.debug:
    msg: "elasticsearch keeps its own data: set elasticsearch_offsite at both sites, or elasticsearch_standby_repository"
  when: not __elasticsearch_standby_repository
  run_once: true

- name: Follow the active site
  when: __elasticsearch_standby_repository is truthy
  block:
    - name: Replace the application indices with those of the active site's latest snapshot
      holdfast.platform.elasticsearch_refresh:
        repository: "{{ __elasticsearch_standby_repository }}"
        indices: "{{ elasticsearch_standby_indices | holdfast.platform.listed }}"
      module_defaults:
        holdfast.platform.elasticsearch_refresh: "{{ __elasticsearch_access }}"
      run_once: true
      register: __elasticsearch_refreshed

    - name: Record the restored snapshot
      holdfast.platform.standby_backup:
        operation: record
        service: elasticsearch
        backup: "{{ __elasticsearch_refreshed.backup }}"
