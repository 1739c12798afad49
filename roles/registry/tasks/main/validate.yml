---
- name: Validate the storage
  ansible.builtin.assert:
    that: >-
      registry_storage | length == 0
      or (registry_storage | list == ['object_store'] and registry_storage.object_store is string
          and registry_storage.object_store is match('[a-z0-9][a-z0-9.-]{2,62}$') and lookup('holdfast.platform.hosts', 'object_store') | length > 0)
    fail_msg: "registry_storage: must be empty, or {object_store: BUCKET} in a site that has the service object_store"
    quiet: true

- name: Refuse users on independent members
  ansible.builtin.assert:
    that: registry_users | length == 0 or registry_members | length == 1 or __registry_is_shared
    fail_msg: >-
      registry_users: a push would reach only one of the {{ registry_members | length }} members, because each has its own disk;
      set registry_storage to {object_store: BUCKET}, or remove the users
    quiet: true

# A rotation updates the service that owns the secret.
- name: Validate the users
  ansible.builtin.assert:
    that:
      - __registry_user.key is match('(?!holdfast(_b)?$)[A-Za-z0-9][A-Za-z0-9_.-]*$')
      - __registry_user.value.secret | default('') is match('registry/(?!(admin|uploads)$)')
      - __registry_accounts | length > 0      # the lookup reports any other errors
    fail_msg: >-
      registry_users.{{ __registry_user.key }}: needs a name other than holdfast, of letters, digits, dots, dashes and underscores,
      and its own `secret`, as registry/NAME
    quiet: true
  loop: "{{ registry_users | dict2items }}"
  loop_control: {loop_var: __registry_user, label: "{{ __registry_user.key }}"}

- name: Validate the images and charts
  holdfast.platform.registry_content:
    state: validated
  module_defaults:
    holdfast.platform.registry_content: "{{ __registry_content }}"
