---
# The application's service and its health check. The SSH port stands in for a real application.
consul_agent_services:
  shop:
    port: 22
    checks: [{name: answers, tcp: "127.0.0.1:22", interval: 10s}]
