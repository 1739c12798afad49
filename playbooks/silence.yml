---
# Silences expected alerts: holdfast silence --host data-a1 --for 2h --why 'new disks'.
# To end the silence: holdfast unsilence --host data-a1.
#   silence_host, silence_zone, silence_service: the alert labels to match, one or more    silence_state: present (default) or absent
#   silence_for: the duration (default 1h)    silence_why: the comment that others see
- name: Silence
  hosts: "{{ groups['alertmanager'] | default('all') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Check that Alertmanager exists and alerts are selected
      ansible.builtin.assert:
        that:
          - groups['alertmanager'] is defined
          - silenced_labels | length > 0
        fail_msg: "{{ 'specify a host, a zone or a service' if groups['alertmanager'] is defined else 'this site has no Alertmanager, so it sends no alerts' }}"
        quiet: true
      run_once: true
      vars: &vars
        silenced_labels: >-
          {{ lookup('holdfast.platform.silence_labels',
          {'host': silence_host | default(''), 'zone': silence_zone | default(''), 'service': silence_service | default('')},
          check=silence_state | default('') != 'absent') }}

    - name: Create or expire the silence in Alertmanager
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: silenced.yml
      vars:
        <<: *vars
        silenced_state: "{{ silence_state | default('') }}"
        silenced_for: "{{ silence_for | default('') }}"
        silenced_why: "{{ silence_why | default('') }}"
        silenced_needed: true
