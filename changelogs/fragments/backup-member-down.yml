---
bugfixes:
  - An on-demand backup of etcd, Consul, Kubernetes, RabbitMQ or Redis no longer fails because one member is down.
