---
# Example application queues. Messages that cannot be processed go to a dead-letter queue.
rabbitmq_vhosts:
  app:
    exchanges: {dead: {type: fanout}}
    queues:
      orders: {arguments: {x-delivery-limit: 5}}
      dead: {}
    bindings:
      - {source: dead, queue: dead}
    policies:
      dead-letters: {pattern: "^orders$", definition: {dead-letter-exchange: dead, max-length: 100000}}
  tasks: {}

rabbitmq_users:
  app: {secret: rabbitmq/app, permissions: {app: {write: ".*", read: ".*"}}}
