---
- name: Check the server and the backups
  block:
    - name: Check the units
      holdfast.platform.host_health:
        units: "{{ __neo4j_units }}"

    # The server also runs if its database has failed to start.
    - name: Query the graph
      ansible.builtin.uri:
        url: "{{ __neo4j_ready.url }}db/neo4j/query/v2"
        ca_path: "{{ __neo4j_ready.ca }}"
        use_proxy: false
        method: POST
        body: {statement: MATCH (node) RETURN count(node)}
        body_format: json
        url_username: "{{ __neo4j_login.user }}"
        url_password: "{{ __neo4j_login.password }}"
        force_basic_auth: true
        status_code: 202
      check_mode: false
      vars:
        __neo4j_login: "{{ lookup('holdfast.platform.credentials', [__neo4j_admin.holdfast | combine({'user': 'holdfast'})]) | first }}"
  always:
    - name: Check the backups
      holdfast.platform.restic:
        settings: "{{ __neo4j_backup }}"
        operation: verify
      when: __neo4j_repositories | length > 0
