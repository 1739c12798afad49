---
__logs_timer: holdfast-logs.timer
__logs_port: "{{ lookup('holdfast.platform.port', 'elasticsearch', 'http') }}"
__logs_members: "{{ dict(logs_elasticsearch_members | map(attribute='name') | zip(logs_elasticsearch_members | holdfast.platform.endpoints(__logs_port))) }}"
__logs_access: {members: "{{ __logs_members }}", ca: /etc/holdfast/ca.crt}
__logs_admin:
  user: "{{ lookup('holdfast.platform.user', 'elasticsearch/admin', 'holdfast') }}"
  password: "{{ lookup('holdfast.platform.secret', 'elasticsearch/admin') }}"
__logs_keep: "{{ logs_keep | holdfast.platform.typed('logs_keep') }}"
__logs_replicas: "{{ logs_replicas | holdfast.platform.typed('logs_replicas') }}"

# Elasticsearch objects: the index templates, and the roles and users that write, read and delete logs.
__logs_state:
  owner: logs
  index_templates: "{{ {'holdfast-logs': __logs_template, 'holdfast-traces': __logs_traces_template} }}"
  roles:
    holdfast-logs-writer: {indices: [{names: &all [holdfast-logs-*, holdfast-traces-*], privileges: [auto_configure, create_doc]}]}
    holdfast-logs-keeper: {cluster: [monitor], indices: [{names: *all, privileges: [read, view_index_metadata, monitor, delete_index]}]}
    holdfast-logs-reader: {cluster: [monitor], indices: [{names: *all, privileges: [read, view_index_metadata]}]}
    holdfast-logs-jaeger: {cluster: [monitor], indices: [{names: [holdfast-traces-*], privileges: [read, view_index_metadata, auto_configure, create]}]}
  users: >-
    {{ lookup('holdfast.platform.accounts', 'elasticsearch',
              {'holdfast-logs': {'secret': 'logs/writer', 'roles': 'holdfast-logs-writer'},
               'holdfast-logs-keeper': {'secret': 'logs/keeper', 'roles': 'holdfast-logs-keeper'},
               'holdfast-logs-jaeger': {'secret': 'logs/jaeger', 'roles': 'holdfast-logs-jaeger'},
               'holdfast-logs-reader': {'secret': 'logs/reader', 'roles': 'holdfast-logs-reader'}}) }}
__logs_template:
  index_patterns: [holdfast-logs-*]
  priority: 500
  template:
    settings:
      number_of_shards: 1
      number_of_replicas: "{{ __logs_replicas }}"
      codec: best_compression
      # A record is stored even if one of its fields cannot be indexed.
      mapping: {ignore_malformed: true, total_fields: {ignore_dynamic_beyond_limit: true}}
    mappings:
      subobjects: false      # one field name may be a prefix of another
      dynamic_templates:
        - words: {match_mapping_type: string, mapping: {type: keyword, ignore_above: 8000}}
      properties:
        "@timestamp": {type: date_nanos}
        message: {type: text}
# The mappings that Jaeger queries need: keywords for exact matches, and nested objects that keep each tag's key and value together.
__logs_traces_template:
  index_patterns: [holdfast-traces-*]
  priority: 500
  template:
    settings: {number_of_shards: 1, number_of_replicas: "{{ __logs_replicas }}", codec: best_compression}
    mappings:
      dynamic: false
      properties:
        traceID: &word {type: keyword, ignore_above: 1000}
        spanID: *word
        operationName: *word
        serviceName: *word
        startTime: {type: long}
        startTimeMillis: {type: date, format: epoch_millis}
        duration: {type: long}
        tag: {properties: {error: *word, span@kind: *word}}
        tags: &tags {type: nested, dynamic: false, properties: {key: *word, value: *word}}
        logs: {type: nested, dynamic: false, properties: {fields: *tags}}
        process: {properties: {serviceName: *word, tags: *tags}}

__logs_files:
  /etc/holdfast/logs/keeper.json:
    mode: "0600"
    content: "{{ __logs_access | combine(__logs_keeper_settings) | to_json }}"
  /etc/systemd/system/holdfast-logs.*: {unit: "{{ __logs_timer }}", effect: restart}
__logs_code_directory: /usr/local/lib/holdfast/logs
# The retention job runs the collection's own code, so the deployed code is the tested code.
__logs_modules: >-
  {{ ['_cluster/members', '_cluster/rest', '_elasticsearch/client', '_host/run', '_logs/keeping']
  | map('regex_replace', '^', __logs_code_directory ~ '/ansible_collections/holdfast/platform/plugins/module_utils/')
  | map('regex_replace', '$', '.py') }}

# Connection details and credentials for clients.
__logs_login:
  kind: elasticsearch
  name: "elasticsearch.{{ site_domain | default('internal') }}"
  hosts: "{{ logs_elasticsearch_members | map(attribute='address') }}"
  port: "{{ __logs_port }}"
  ca: /etc/holdfast/ca.crt
__logs_logins:
  - {secret: logs/writer, user: holdfast-logs, login: "{{ __logs_login }}"}
  - {secret: logs/reader, user: holdfast-logs-reader, login: "{{ __logs_login }}"}
  - {secret: logs/jaeger, user: holdfast-logs-jaeger, login: "{{ __logs_login }}"}
  - {secret: logs/keeper, user: holdfast-logs-keeper, login: "{{ __logs_login }}"}
__logs_keeper: "{{ lookup('holdfast.platform.credentials', __logs_logins) | last }}"
__logs_keeper_settings:
  user: "{{ __logs_keeper.user }}"
  password: "{{ __logs_keeper.password }}"
  keep: "{{ __logs_keep }}"
  max_size: "{{ logs_max_size | holdfast.platform.typed('logs_max_size') }}"
