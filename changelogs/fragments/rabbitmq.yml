---
bugfixes:
  - On RabbitMQ 4.3, whose export omits internal exchanges, these are reconciled and backed up.
  - On RabbitMQ 4.3, an invalid size in ``rabbitmq_settings`` is reported without an Erlang crash dump.
  - RabbitMQ's own exchanges in a definitions file are ignored. Removing such a file made every later deployment fail.
  - RabbitMQ queues, exchanges and bindings can be deleted after a rotation of the administrator, and a missing permission is no longer reported as a wrong
    password.
