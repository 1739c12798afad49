---
# Nobody is told of what is expected: holdfast silence --host data-a1 --for 2h --why 'new disks'.
# When it is over: holdfast unsilence --host data-a1.
#   silence_host, silence_zone, silence_service: what alerts are about, one or several    silence_state: present (default) or absent
#   silence_for: how long (default 1h)    silence_why: the reason that others see
- name: Silence
  hosts: "{{ groups['alertmanager'] | default('all') }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Make sure that there is something to silence
      ansible.builtin.assert:
        that:
          - groups['alertmanager'] is defined
          - silenced_labels | length > 0
        fail_msg: "{{ 'name a host, a zone or a service' if groups['alertmanager'] is defined else 'this site has no Alertmanager, and tells nobody' }}"
        quiet: true
      run_once: true
      vars: &vars
        silenced_labels: >-
          {{ lookup('holdfast.platform.silence_labels',
          {'host': silence_host | default(''), 'zone': silence_zone | default(''), 'service': silence_service | default('')},
          check=silence_state | default('') != 'absent') }}

    - name: Tell the Alertmanagers
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: silenced.yml
      vars:
        <<: *vars
        silenced_state: "{{ silence_state | default('') }}"
        silenced_for: "{{ silence_for | default('') }}"
        silenced_why: "{{ silence_why | default('') }}"
        silenced_needed: true
