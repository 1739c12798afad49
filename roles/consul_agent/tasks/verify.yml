---
- name: Query the servers through the agent
  holdfast.platform.host_health:
    units: [consul.service]
    urls:
      - {url: "{{ __consul_agent_ready.url }}", failure_message: the agent cannot reach the Consul servers}
