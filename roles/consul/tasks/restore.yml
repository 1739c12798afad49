---
# The copy is fetched and checked first. Then the servers, who go on running, take its state all at once. A run that was cut off is run again
# from its beginning.
- name: Choose the copy
  holdfast.platform.restic:
    settings: "{{ __consul_backup }}/settings.json"
    state: chosen
    copy: "{{ consul_restore_time }}"
  run_once: true
  any_errors_fatal: true
  register: __consul_chosen

- name: Remember when it began
  ansible.builtin.set_fact:
    __consul_begin: "{{ now(utc=true).timestamp() }}"
    __consul_token: "{{ now(utc=true).strftime('%Y%m%dT%H%M%S') }}"
  run_once: true

- name: Bring the cluster back
  module_defaults:
    holdfast.platform.consul_restore: >-
      {{ __consul_access | combine({'settings': __consul_backup ~ '/settings.json', 'copy': __consul_chosen.chosen, 'token': __consul_token}) }}
    holdfast.platform.consul_member: "{{ __consul_access }}"
    holdfast.platform.consul_state: "{{ __consul_state }}"
  any_errors_fatal: true
  block:
    - name: Fetch and check the copy
      holdfast.platform.consul_restore:
        state: prepared
        named: "{{ consul_restore_time | length > 0 }}"
      run_once: true
      register: __consul_prepared

    - name: Start servers that are down
      holdfast.platform.member:
        service: consul
        units: ["{{ __consul_unit }}"]

    # Where all data were lost. A server that knows of a cluster stays as it is.
    - name: Form the cluster
      holdfast.platform.consul_member:
        state: formed
        name: "{{ inventory_hostname }}"

    - name: Note when clients lose the state of now
      ansible.builtin.set_fact:
        __consul_outage: "{{ now(utc=true).timestamp() }}"
      run_once: true

    - name: Put the state of the copy in its place
      holdfast.platform.consul_restore:
        state: restored
      run_once: true
      register: __consul_restored

    - name: Bring the cluster to what is declared today
      holdfast.platform.consul_state:
      when: not ansible_check_mode
      run_once: true

- name: Record what was done
  ansible.builtin.set_fact:
    recorded_figures: # noqa: var-naming[no-role-prefix]
      copy: "{{ __consul_chosen.chosen.id[:8] }}"
      repository: "{{ __consul_chosen.chosen.repository }}"
      rpo_seconds: "{{ (__consul_outage | float - __consul_chosen.chosen.time) | round(1) }}"
      seconds: "{{ (now(utc=true).timestamp() - __consul_begin | float) | round(1) }}"
      outage_seconds: "{{ (now(utc=true).timestamp() - __consul_outage | float) | round(1) }}"
      index: "{{ __consul_prepared.figures.index }}"
      bytes: "{{ __consul_prepared.figures.bytes }}"
      cluster: "{{ __consul_prepared.figures.cluster | default('') }}"
      keys_in_backup: "{{ __consul_prepared.figures['keys'] }}"
      keys: "{{ __consul_restored.counts['keys'] }}"
      services: "{{ __consul_restored.counts.services }}"
      tokens_kept: "{{ __consul_restored.counts.tokens_kept }}"
      tokens_returned: "{{ __consul_restored.counts.tokens_returned }}"
      sessions_ended: "{{ __consul_restored.sessions }}"
  run_once: true

- name: Say what was done
  ansible.builtin.debug:
    var: recorded_figures
  run_once: true
