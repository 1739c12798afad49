---
__consul_agent_self: "{{ lookup('holdfast.platform.hosts', 'consul_agent') | selectattr('name', 'equalto', inventory_hostname) | first }}"
__consul_agent_urls: >-
  {{ dict(consul_agent_servers | map(attribute='name') | zip(consul_agent_servers | holdfast.platform.endpoints(consul_agent_servers_https_port))) }}
__consul_agent_reachable: "{{ ansible_play_hosts | select('in', __consul_agent_urls) }}"
__consul_agent_version: "{{ lookup('holdfast.platform.artifact', 'consul') }}"
__consul_agent_pki: /etc/holdfast/pki/consul_agent
# This request succeeds only if the agent can reach the servers and they have a leader.
__consul_agent_ready: {url: "http://127.0.0.1:{{ consul_agent_http_port }}/v1/catalog/nodes"}
__consul_agent_files:
  /etc/consul.d/agent.json: {mode: "0640", group: consul, unit: consul.service, effect: restart}
  /etc/consul.d/tokens.json: {mode: "0640", group: consul, unit: consul.service, effect: reload}
  /etc/consul.d/services.json: {mode: "0640", group: consul, unit: consul.service, effect: reload}
  # Used only at the first start. After that, keyring changes are distributed through gossip.
  /etc/consul.d/gossip.json: {mode: "0640", group: consul, effect: none}
  /etc/systemd/system/consul.service: {effect: none}          # takes effect at the next start; does not justify a restart

# Earlier releases let requests without a token register services. An agent allows that for as long as it has such services.
__consul_agent_default_token: >-
  {{ consul_agent_host_token if consul_agent_anonymous_registration | bool or __consul_agent_host.anonymous_services
     else consul_agent_reader_token }}

__consul_agent_configuration: >-
  {{ __consul_agent_default_settings
     | combine(consul_agent_settings | holdfast.platform.unreserved('consul_agent_settings', __consul_agent_reserved_settings), recursive=true)
     | combine(__consul_agent_reserved_settings) }}
__consul_agent_default_settings:
  log_level: WARN
  disable_update_check: true
__consul_agent_reserved_settings:
  server: false
  datacenter: "{{ consul_agent_datacenter }}"
  node_name: "{{ inventory_hostname }}"
  data_dir: /var/lib/consul
  bind_addr: "{{ __consul_agent_self.address }}"
  client_addr: 127.0.0.1
  retry_join: "{{ consul_agent_servers | holdfast.platform.endpoints(consul_agent_servers_port) | map('regex_replace', '^https://', '') }}"
  # The host is expected to return after a restart, with the same services.
  leave_on_terminate: false
  skip_leave_on_interrupt: true
  ports:
    http: "{{ consul_agent_http_port | int }}"
    dns: "{{ consul_agent_dns_port | int }}"
    serf_lan: "{{ consul_agent_gossip_port | int }}"
    https: -1
    grpc: -1
    grpc_tls: -1
  acl: {enabled: true, default_policy: deny, down_policy: extend-cache}
  enable_agent_tls_for_checks: true
  tls:
    defaults:
      ca_file: "{{ __consul_agent_pki }}/ca.crt"
      cert_file: "{{ __consul_agent_pki }}/consul_agent.crt"
      key_file: "{{ __consul_agent_pki }}/consul_agent.key"
      verify_outgoing: true
      tls_min_version: TLSv1_2
    internal_rpc: {verify_incoming: true, verify_server_hostname: true}

# The secrets used in this host's files whose rotation is in the current phase.
__consul_agent_rotating: >-
  {{ lookup('holdfast.platform.rotating', 'consul', consul_agent_rotation_phase)
     + lookup('holdfast.platform.rotating', 'pki', consul_agent_rotation_phase) }}
