---
- name: Format and start the empty members
  any_errors_fatal: true
  module_defaults:
    holdfast.platform.kafka_member:
      guard: "{{ __kafka_guard }}"
      restoring: "{{ __kafka_restoring | default(false) }}"
      confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  vars:
    __kafka_clusters: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['__kafka_storage', 'cluster']))) }}"
    __kafka_first: "{{ (__kafka_empty | select('in', __kafka_site.kafka_controllers) | list + __kafka_empty) | first }}"
  block:
    - name: Inspect the storage
      holdfast.platform.kafka_member:
        state: inspected
      register: __kafka_storage

    - name: Refuse to bootstrap if backups of a previous cluster exist
      holdfast.platform.restic:
        settings: "{{ __kafka_backup }}"
        operation: assert_empty
        confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
      when: __kafka_repositories | length > 0 and __kafka_empty | length == __kafka_servers | length and not __kafka_restoring | default(false)
      run_once: true

    - name: Format the storage of the first empty member
      holdfast.platform.kafka_member:
        state: formatted
        clusters: "{{ __kafka_clusters }}"
      when: inventory_hostname == __kafka_first
      register: __kafka_formatted

    - name: Format the storage of the other empty members
      holdfast.platform.kafka_member:
        state: formatted
        clusters: "{{ __kafka_clusters | combine({__kafka_first: hostvars[__kafka_first].__kafka_formatted.cluster}) }}"
      when: inventory_hostname in __kafka_empty and inventory_hostname != __kafka_first

    # Members with data start too, if they are down: the empty ones need their quorum.
    - name: Start the server
      holdfast.platform.member:
        service: kafka
        units: "{{ __kafka_units }}"
        effects: "{{ __kafka_bundle.effects if inventory_hostname in __kafka_empty else {} }}"
        bundles: "{{ ['kafka'] if inventory_hostname in __kafka_empty else [] }}"
        rollback: "{{ __kafka_bundle.rollback }}"
        guard: "{{ __kafka_guard }}"
        timeout: "{{ __kafka_timeout }}"

    - name: Wait until the new members are in sync
      holdfast.platform.kafka_member:
        state: healthy
        members: "{{ __kafka_empty }}"
        timeout: "{{ __kafka_moves.timeout }}"
      run_once: true
