---
# A rerun resumes an interrupted upgrade.
- name: Read the running version
  ansible.builtin.uri: &discovery
    url: "{{ __neo4j_ready.url }}"
    ca_path: "{{ __neo4j_ready.ca }}"
    use_proxy: false
  check_mode: false
  register: __neo4j_running

- name: Refuse a downgrade
  ansible.builtin.assert:
    that: __neo4j_version is version(__neo4j_running.json.neo4j_version, '>=')
    fail_msg: "neo4j_version ({{ __neo4j_version }}): the server runs {{ __neo4j_running.json.neo4j_version }}, and a downgrade is not supported"
    quiet: true

- name: Upgrade the server
  when: __neo4j_version != __neo4j_running.json.neo4j_version
  module_defaults:
    holdfast.platform.artifact: "{{ __neo4j_artifact }}"
  block:
    - name: Download the new release
      holdfast.platform.artifact:
        state: fetched
      register: __neo4j_fetched

    # This also fails if the host's Java is too old.
    - name: Check the configuration with the new release
      ansible.builtin.command:
        argv: "{{ __neo4j_as_server + [__neo4j_fetched.places.neo4j ~ '/current/bin/neo4j-admin', 'server', 'validate-config'] }}"
      changed_when: false

    - name: Back up the graph
      holdfast.platform.restic:
        settings: "{{ __neo4j_backup }}"
        operation: backup
      when: __neo4j_repositories | length > 0

    - name: Activate the new release
      holdfast.platform.artifact:

    - name: Restart the server
      holdfast.platform.member:
        service: neo4j
        units: [neo4j.service]
        effects: {neo4j.service: restart}
        ready: "{{ __neo4j_ready }}"

    - name: Check that the new release runs
      ansible.builtin.uri: *discovery
      register: __neo4j_upgraded
      failed_when: __neo4j_upgraded.json.neo4j_version | default('') != __neo4j_version

- name: Check the server
  ansible.builtin.import_tasks: verify.yml

- name: Record the result of the upgrade
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      version: "{{ __neo4j_version }}"
