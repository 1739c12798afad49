---
# Service descriptor of the Consul client agents, which run on hosts that are not Consul servers.
title: Consul agents
tier: app
kind: stateless
after: [consul]
ports:
  http: {number: 8500, closed: true}      # for local applications only
  dns: {number: 8600, protocol: udp, closed: true}
  gossip: {number: 8301, closed: true}
  gossip_udp: {number: 8301, protocol: udp, closed: true}
flows:
  - {from: [consul, consul_agent], to: gossip}
  - {from: [consul, consul_agent], to: gossip_udp}
connects: {consul: [https, server, gossip, gossip_udp]}
reads: [consul/agent, consul/host, consul/reader, consul/gossip]
certificates:
  consul_agent: {owner: consul, group: consul, usage: [server, client]}
inputs:
  consul_agent_services: {port: int, tags: list, checks: list}
binaries: [consul]
units: [consul.service]
operations: [main, verify, rotate, upgrade, remove]
hosts: {remove: "consul:consul_agent"}
