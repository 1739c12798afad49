---
- name: Validate the host, the users and the settings
  ansible.builtin.import_tasks: main/validate.yml

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __neo4j_packages }}"
    users: [neo4j]

# A server with data keeps its version until an upgrade.
- name: Install Neo4j
  holdfast.platform.artifact:
    hold: {neo4j: /var/lib/neo4j/data/databases/neo4j/neostore}
  module_defaults:
    holdfast.platform.artifact: "{{ __neo4j_artifact }}"
  register: __neo4j_installed

- name: Issue the certificate
  holdfast.platform.certificate:
    service: neo4j
    effects: {neo4j.service: restart}

- name: Apply the configuration
  holdfast.platform.bundle:
    name: neo4j
    files: "{{ __neo4j_files | combine(__neo4j_backup_declared | holdfast.platform.backup_files) }}"
    directories: "{{ __neo4j_directories }}"
    validate: >-
      {{ [] if ansible_check_mode and __neo4j_installed.changed
         else [__neo4j_as_server + ['/opt/neo4j/current/bin/neo4j-admin', 'server', 'validate-config']] }}
  register: __neo4j_bundle
