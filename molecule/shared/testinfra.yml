---
# Runs pytest against the scenario's hosts.
#   testinfra_directory  `tests` (the default; read-only tests) or another directory of the scenario
#   testinfra_scenarios  use that directory from these scenarios instead of the current one
#   testinfra_site       use that directory from the scenario of each service in the site
#   testinfra_marks      a pytest marker expression; by default all tests, with those marked `full` only in `make test-full`
- name: Testinfra
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    testinfra_root: "{{ lookup('env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    testinfra_reports: "{{ lookup('env', 'HOLDFAST_REPORTS') }}"
    testinfra_services: >-
      {{ groups | dict2items | selectattr('value') | map(attribute='key') | sort
         if testinfra_site | default(false) else testinfra_scenarios | default([lookup('env', 'MOLECULE_SCENARIO_NAME')]) }}
    testinfra_paths: >-
      {{ [testinfra_root ~ '/molecule'] | product(testinfra_services, [testinfra_directory | default('tests')]) | map('join', '/') | select('exists') }}
  tasks:
    # Under `make test`, the JUnit file determines the result, so a failed test does not prevent later steps from running.
    - name: Run the tests
      ansible.builtin.command:
        argv: >-
          {{ [ansible_playbook_python, '-m', 'pytest', '-q', '-p', 'no:cacheprovider', '--durations=15', '-o', 'junit_logging=system-out',
              '-m', testinfra_marks | default('full or not full' if lookup('env', 'HOLDFAST_TEST_FULL') else 'not full'), '--hosts=ansible://all',
              '--ansible-inventory=' ~ testinfra_root ~ '/inventories/' ~ (lookup('env', 'HOLDFAST_SITE') or 'lab')]
              + (['--junitxml=' ~ testinfra_reports ~ '/' ~ now().strftime('%H%M%S%f') ~ '.xml'] if testinfra_reports else [])
              + testinfra_paths }}
        chdir: "{{ testinfra_root }}"
      environment:
        ANSIBLE_CALLBACKS_ENABLED: ""     # a test decides for itself whether a failed playbook run is an error
      changed_when: false
      failed_when: testinfra_run.rc != 0 and not (testinfra_run.rc == 1 and testinfra_written | length > 0)
      register: testinfra_run
      vars:
        testinfra_written: "{{ testinfra_run.cmd | select('match', '--junitxml=') | map('replace', '--junitxml=', '') | select('file') }}"

    - name: Show the output of pytest
      ansible.builtin.debug:
        msg: "{{ testinfra_run.stdout_lines }}"
