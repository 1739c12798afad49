---
- name: Require a single host
  ansible.builtin.assert:
    that: __neo4j_hosts | length == 1
    fail_msg: >-
      site.yml: pools: {{ __neo4j_hosts | map(attribute='name') | join(', ') }} have the service neo4j, but its community edition is a single server;
      give it to one host
    quiet: true

# A rotation updates the service that owns the secret.
- name: Validate the users
  ansible.builtin.assert:
    that:
      - __neo4j_user.key | string is match('(?!(neo4j|holdfast(_b)?)$)[A-Za-z0-9][A-Za-z0-9_.-]*\Z')
      - __neo4j_user.value.secret | default('') is match('neo4j/(?!(admin|backup|backup_ssh)$)')
      - __neo4j_accounts.accounts | length > 0      # the lookup reports any other errors
    fail_msg: >-
      neo4j_users.{{ __neo4j_user.key }}: needs a name other than neo4j and holdfast, of letters, digits, dots, dashes and underscores,
      and its own `secret`, as neo4j/NAME
    quiet: true
  loop: "{{ neo4j_users | dict2items }}"
  loop_control: {loop_var: __neo4j_user, label: "{{ __neo4j_user.key }}"}

- name: Validate the settings
  ansible.builtin.assert:
    that:
      - __neo4j_setting.key | string is match('[\w.]+\Z')
      - __neo4j_setting.value is string or __neo4j_setting.value is number
      - __neo4j_setting.value | string is match('[ -~]*\Z')
    fail_msg: "neo4j_settings.{{ __neo4j_setting.key }}: must be a setting's name with one line of ASCII text, a number or a boolean"
    quiet: true
  loop: "{{ neo4j_settings | dict2items }}"
  loop_control: {loop_var: __neo4j_setting, label: "{{ __neo4j_setting.key }}"}
