---
# Runs the scenario's converge.yml with unchanged_options and checks the statistics that the progress callback writes.
- name: Create a temporary file for the run statistics
  ansible.builtin.tempfile:
    prefix: holdfast-
  register: unchanged_file
  changed_when: false

- name: Converge and check the run statistics
  vars:
    unchanged_services: "{{ (lookup('file', unchanged_file.path) | from_json).services | dict2items }}"
    unchanged_trips: "{{ unchanged_services | map(attribute='value.round_trips') | map('dict2items') | flatten | map(attribute='value') }}"
  block:
    - name: Run the converge playbook
      ansible.builtin.command:
        argv: >-
          {{ [ansible_playbook_python | dirname ~ '/ansible-playbook']
             + (ansible_inventory_sources | map('regex_replace', '^', '--inventory='))
             + unchanged_options + [lookup('env', 'MOLECULE_SCENARIO_DIRECTORY') ~ '/converge.yml'] }}
        chdir: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
      environment:
        HOLDFAST_STATS_FILE: "{{ unchanged_file.path }}"
      changed_when: false
      register: unchanged_run

    - name: Assert no changes and no excess round trips
      ansible.builtin.assert:
        that:
          - unchanged_services | length > 0
          - unchanged_services | selectattr('value.changed') | length == 0
          - unchanged_trips | max <= unchanged_round_trips
        fail_msg: >-
          {{ ['Expected no changes and at most ' ~ unchanged_round_trips ~ ' round trips per service and host:']
             + unchanged_run.stdout_lines }}
        quiet: true

    - name: Show the run summary
      ansible.builtin.debug:
        msg: "{{ unchanged_run.stdout_lines[-(unchanged_services | length) - 2 :] }}"
  always:
    - name: Remove the statistics file
      ansible.builtin.file:
        path: "{{ unchanged_file.path }}"
        state: absent
      changed_when: false
