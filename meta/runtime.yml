---
requires_ansible: ">=2.19.0,<2.23.0"
action_groups:
  etcd:
    - etcd_auth
    - etcd_health
    - etcd_member
    - etcd_restore
    - kubernetes_encryption
    - kubernetes_restore
    - kubernetes_survivor
# Deprecated names: see plugins/plugin_utils/_compat/deprecated_names.py
plugin_routing:
  filter:
    founder: {redirect: holdfast.platform.bootstrap_host}
  lookup:
    figures: {redirect: holdfast.platform.site_metrics}
    consul_tokens: {redirect: holdfast.platform.accounts}
    elasticsearch_users: {redirect: holdfast.platform.accounts}
    postgresql_roles: {redirect: holdfast.platform.accounts}
    rabbitmq_users: {redirect: holdfast.platform.accounts}
    redis_users: {redirect: holdfast.platform.accounts}
    alert_rules: {redirect: holdfast.platform.catalog}
    dashboards: {redirect: holdfast.platform.catalog}
    guarded_packages: {redirect: holdfast.platform.catalog}
    logs: {redirect: holdfast.platform.catalog}
    metrics: {redirect: holdfast.platform.catalog}
    names: {redirect: holdfast.platform.catalog}
    probes: {redirect: holdfast.platform.catalog}
  modules:
    elasticsearch_copies: {redirect: holdfast.platform.elasticsearch_snapshot}
    postgresql_founding: {redirect: holdfast.platform.postgresql_bootstrap_check}
    elasticsearch_clients: {redirect: holdfast.platform.drain_connections}
    postgresql_sessions: {redirect: holdfast.platform.drain_connections}
    rabbitmq_clients: {redirect: holdfast.platform.drain_connections}
    redis_clients: {redirect: holdfast.platform.drain_connections}
    artifact: {action_plugin: holdfast.platform.deprecated_arguments}
    assess: {action_plugin: holdfast.platform.deprecated_arguments}
    consul_member: {action_plugin: holdfast.platform.deprecated_arguments}
    consul_restore: {action_plugin: holdfast.platform.deprecated_arguments}
    drain_connections: {action_plugin: holdfast.platform.deprecated_arguments}
    elasticsearch_health: {action_plugin: holdfast.platform.deprecated_arguments}
    elasticsearch_member: {action_plugin: holdfast.platform.deprecated_arguments}
    elasticsearch_snapshot: {action_plugin: holdfast.platform.deprecated_arguments}
    etcd_member: {action_plugin: holdfast.platform.deprecated_arguments}
    etcd_restore: {action_plugin: holdfast.platform.deprecated_arguments}
    evidence: {action_plugin: holdfast.platform.deprecated_arguments}
    host_health: {action_plugin: holdfast.platform.deprecated_arguments}
    kubernetes_drill: {action_plugin: holdfast.platform.deprecated_arguments}
    kubernetes_member: {action_plugin: holdfast.platform.deprecated_arguments}
    kubernetes_objects: {action_plugin: holdfast.platform.deprecated_arguments}
    kubernetes_restore: {action_plugin: holdfast.platform.deprecated_arguments}
    kubernetes_tokens: {action_plugin: holdfast.platform.deprecated_arguments}
    kubernetes_upgrade: {action_plugin: holdfast.platform.deprecated_arguments}
    postgresql_adopt: {action_plugin: holdfast.platform.deprecated_arguments}
    postgresql_backup: {action_plugin: holdfast.platform.deprecated_arguments}
    postgresql_backup_health: {action_plugin: holdfast.platform.deprecated_arguments}
    postgresql_bootstrap_check: {action_plugin: holdfast.platform.deprecated_arguments}
    postgresql_drill: {action_plugin: holdfast.platform.deprecated_arguments}
    postgresql_health: {action_plugin: holdfast.platform.deprecated_arguments}
    postgresql_restore: {action_plugin: holdfast.platform.deprecated_arguments}
    rabbitmq_member: {action_plugin: holdfast.platform.deprecated_arguments}
    rabbitmq_restore: {action_plugin: holdfast.platform.deprecated_arguments}
    rabbitmq_state: {action_plugin: holdfast.platform.deprecated_arguments}
    redis_forget: {action_plugin: holdfast.platform.deprecated_arguments}
    redis_member: {action_plugin: holdfast.platform.deprecated_arguments}
    redis_restore: {action_plugin: holdfast.platform.deprecated_arguments}
    redis_shards: {action_plugin: holdfast.platform.deprecated_arguments}
    restic: {action_plugin: holdfast.platform.deprecated_arguments}
    rotation: {action_plugin: holdfast.platform.deprecated_arguments}
    secrets: {action_plugin: holdfast.platform.deprecated_arguments}
    silence: {action_plugin: holdfast.platform.deprecated_arguments}
    ssh_host_keys: {action_plugin: holdfast.platform.deprecated_arguments}
