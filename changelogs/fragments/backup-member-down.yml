---
bugfixes:
  - An on-demand backup of etcd, Consul, Elasticsearch, Kubernetes, RabbitMQ or Redis no longer fails because one member is down.
