---
# Plan an operation from the status of all hosts, then run it on one selected host at a time. The first failure stops the operation.
- name: Plan
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tags: [always]
  tasks:
    - name: Collect the status of each host
      holdfast.platform.status:
        services: "{{ rollout_services or 'all' }}"
        timeout: 20
      register: rollout_collected

    - name: Plan the {{ rollout_operation | default('operation') }}
      holdfast.platform.rollout_plan:
        operation: "{{ rollout_operation }}"
        survey: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['rollout_collected', 'host']))) }}"
        service: "{{ rollout_services }}"
        zones: "{{ rollout_zones }}"
        hosts: "{{ rollout_hosts }}"
        needed: "{{ reboot_needed | default(false, true) }}"
        all: "{{ reboot_all | default(false, true) }}"
        target: "{{ switchover_to | default('') }}"
      run_once: true
      register: rollout_planned

    - name: Show the plan
      ansible.builtin.debug:
        msg: "{{ rollout_planned.lines }}"
      when: rollout_planned.lines | length > 0
      run_once: true

    - name: Stop after the plan
      ansible.builtin.meta: end_play
      when: ansible_check_mode or site_plan_only | default(false) | bool or rollout_planned.plan.hosts | length == 0

    - name: Mark each selected host as pending
      holdfast.platform.rollout:
        step: enqueue
        name: "{{ rollout_planned.plan.name }}"
        entry: "{{ rollout_planned.plan.entry }}"
      when: inventory_hostname in rollout_planned.plan.mark | default([])

    - name: Queue the selected hosts
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: rollout_queue
      loop: "{{ rollout_planned.plan.hosts }}"
      changed_when: false

- name: "{{ rollout_operation | default('operation') | capitalize }}"
  hosts: "{{ groups['rollout_queue'] | default('!all') }}"
  strategy: linear
  serial: 1
  gather_facts: false
  become: true
  any_errors_fatal: true
  tags: [always]
  tasks:
    # After an unreachable host, Ansible starts the next batch despite `any_errors_fatal`.
    - name: Stop if an earlier host did not finish
      ansible.builtin.fail:
        msg: >-
          The {{ rollout_operation }} stopped at {{ ansible_play_hosts_all | difference(ansible_play_hosts) | join(', ') }}.
          Rerun the same command to resume.
      when: ansible_play_hosts != ansible_play_hosts_all

    - name: Run the operation on the host
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: turn.yml
      vars:
        turn_operation: "{{ rollout_operation }}"
        turn_plan: "{{ rollout_planned.plan }}"
        turn_timeout: "{{ rollout_timeout }}"
