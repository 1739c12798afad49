---
- name: Reject invalid variables
  ansible.builtin.assert:
    that: __elasticsearch_problems | length == 0
    fail_msg: "{{ __elasticsearch_problems | join('; ') }}"
    quiet: true
  # Evaluating the objects reads and validates their files before any host changes.
  when: __elasticsearch_objects | to_json | length > 0
  run_once: true
  vars:
    # A member that does not set elasticsearch_node_roles has the default roles.
    __elasticsearch_all_roles: >-
      {{ __elasticsearch_own_roles.values() | map('holdfast.platform.listed') | flatten
      + (['master', 'data'] if __elasticsearch_own_roles | length < __elasticsearch_names | length else []) }}
    __elasticsearch_checks:
      - failed: "{{ 'master' not in __elasticsearch_all_roles }}"
        message: "elasticsearch_node_roles: no member has the role master"
      - failed: "{{ 'data' not in __elasticsearch_all_roles and 'data_content' not in __elasticsearch_all_roles }}"
        message: "elasticsearch_node_roles: no member has the role data or data_content, which users and all indices outside data streams need"
      - failed: "{{ elasticsearch_version is float or __elasticsearch_pin is not match('([0-9]+([.][0-9]+){0,2})?$') }}"
        message: 'elasticsearch_version: write a quoted version or series, such as "8.19.4" or "8.19"'
      - failed: "{{ __elasticsearch_exclude | reject('match', '[^-, ][^, ]*$') | length > 0 or 'holdfast-verify' is match(__elasticsearch_excluded) }}"
        message: >-
          elasticsearch_backup_exclude: write index patterns without a leading minus, such as cache-*. None may match holdfast-verify, which tests each backup
      - failed: "{{ elasticsearch_object_store is truthy and lookup('holdfast.platform.hosts', 'object_store') | length == 0 }}"
        message: "elasticsearch_object_store: the site has no service object_store"
      - failed: "{{ elasticsearch_trusted_ca is truthy and '-----BEGIN CERTIFICATE-----' not in elasticsearch_trusted_ca }}"
        message: "elasticsearch_trusted_ca: write the PEM text, not a file name; the lookup `file` reads a file"
      - failed: >-
          {{ elasticsearch_standby_repository is truthy
          and elasticsearch_standby_repository not in __elasticsearch_repositories | difference(__elasticsearch_backup_repositories) }}
        message: "elasticsearch_standby_repository: name a repository in elasticsearch_repositories that has `readonly: true`"
    __elasticsearch_excluded: >-
      ({{ __elasticsearch_exclude | map('replace', '.', '[.]') | map('replace', '+', '[+]') | map('replace', '*', '.*') | join('|') }})$
    __elasticsearch_problems: "{{ __elasticsearch_checks | selectattr('failed') | map(attribute='message') }}"
