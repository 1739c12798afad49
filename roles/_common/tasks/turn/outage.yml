---
# Reboots the host or restarts its member of one service, and waits for recovery. After an interruption, the completed part is skipped.
- name: Take the members down
  when: not __common_turn.done
  module_defaults:
    holdfast.platform.rollout: &rollout
      name: "{{ turn_plan.name }}"
      services: "{{ __common_services }}"
      timeout: "{{ turn_timeout }}"
  block:
    - name: Check the other members of services without a guard
      holdfast.platform.status:
        services: "{{ __common_turn.peers | list }}"
        timeout: 20
      delegate_to: "{{ item }}"
      loop: "{{ __common_turn.peers.values() | flatten | unique }}"
      register: __common_peers

    # A cluster may still be catching up after the previous host's outage.
    - name: Wait until every service tolerates losing the host
      holdfast.platform.rollout:
        step: check
        peers: "{{ __common_turn.peers }}"
        survey: "{{ __common_peers.results | items2dict(key_name='item', value_name='host') }}"
        timeout: "{{ 20 if inventory_hostname == turn_plan.hosts[0] else turn_timeout }}"

    - name: Silence the alerts of the host
      ansible.builtin.include_tasks: ../silenced.yml
      vars: &silence
        silenced_labels: "{{ __common_silenced }}"
        silenced_why: "{{ turn_operation }}"

    - name: Put the services into maintenance mode
      ansible.builtin.include_role:
        name: "{{ __common_role }}"
        tasks_from: maintenance.yml
      loop: "{{ __common_turn.maintenance | reverse }}"
      loop_control: &role {loop_var: __common_role}
      vars:
        maintenance_state: begin
        maintenance_serving: "{{ turn_plan.serving }}"

    - name: Run the service-specific switchovers
      ansible.builtin.include_tasks: handover.yml
      loop: "{{ __common_turn.switchover | dict2items }}"
      loop_control: {loop_var: __common_switchover_service}
      vars:
        switchover_to: ""

    - name: "{{ (turn_operation | capitalize) ~ ' ' ~ (__common_services + [inventory_hostname]) | join(' on ') }}"
      holdfast.platform.rollout:
        step: "{{ turn_operation }}"
        healthy: "{{ __common_turn.healthy }}"
      register: __common_down

- name: Return the members to service
  module_defaults:
    holdfast.platform.rollout: *rollout
  block:
    - name: Wait until the members are ready and in sync
      holdfast.platform.rollout:
        step: recover

    - name: Take the services out of maintenance mode
      ansible.builtin.include_role:
        name: "{{ __common_role }}"
        tasks_from: maintenance.yml
      loop: "{{ __common_turn.maintenance }}"
      loop_control: *role
      vars:
        maintenance_state: end
        maintenance_serving: "{{ turn_plan.serving }}"

    - name: Expire the silence of the host's alerts
      ansible.builtin.include_tasks: ../silenced.yml
      vars:
        <<: *silence
        silenced_state: absent

    # An alert that began during the outage fires until Prometheus has scraped the host again.
    - name: Silence the host until its alerts have resolved
      ansible.builtin.include_tasks: ../silenced.yml
      vars:
        silenced_labels: "{{ __common_silenced }}"
        silenced_for: 2m
        silenced_why: recovery

    - name: Clear the pending operation on the host
      holdfast.platform.rollout:
        step: finish

- name: Show the progress
  ansible.builtin.debug:
    msg: >-
      {{ inventory_hostname }} is back ({{ turn_plan.hosts.index(inventory_hostname) + 1 }} of {{ turn_plan.hosts | length }}).
      {{- (' New leaders: ' ~ __common_leaders | map('join', ' on ') | join(', ') ~ '.') if __common_leaders else '' }}
  vars:
    __common_leaders: "{{ __common_down.leaders | default({}) | dictsort }}"
