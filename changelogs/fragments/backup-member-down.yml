---
bugfixes:
  - An on-demand backup of etcd, Consul, Elasticsearch, Kubernetes, RabbitMQ or Redis is now taken even if one member is down.
