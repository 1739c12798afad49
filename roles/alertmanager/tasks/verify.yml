---
- name: Check that all members have joined the cluster
  holdfast.platform.host_health:
    units: ["{{ __alertmanager_unit }}"]
    checks:
      - argv: [amtool, "--http.config.file=/etc/holdfast/alertmanager/client.yml", "--alertmanager.url={{ __alertmanager_url }}", -o, json, cluster, show]
        expect: "{{ __alertmanager_members_pattern }}"
        failure_message: the Alertmanager cluster is missing members
