---
minor_changes:
  - rabbitmq - ``rabbitmq_definitions_files`` declares the objects of a definitions export.
  - rabbitmq - ``rabbitmq_client_certificates`` and ``rabbitmq_client_ca_files`` let clients log in with certificates.
  - rabbitmq - queue leaders are rebalanced after a rolling restart, an upgrade or a join.
  - rabbitmq - a new member gets the version of the cluster, or ``rabbitmq_install_version``.
  - rabbitmq - an upgrade refuses unsupported version jumps, includes Erlang, and migrates to Khepri only with ``rabbitmq_khepri``.
bugfixes:
  - rabbitmq - streams replicate through the firewall, get a new replica when a member is replaced, and are checked by ``verify``.
  - rabbitmq - a restore creates only missing objects, and no longer resets passwords, policies or permissions.
  - rabbitmq - removing a member asks for confirmation before it deletes classic queues that are in use.
  - rabbitmq - a queue with unacknowledged messages or consumers, and an exchange with bindings of others, are not deleted without confirmation.
  - rabbitmq - the default queue type of a virtual host can be changed, and virtual hosts converge on RabbitMQ 4.1.1 and later.
  - rabbitmq - a removed user limit is deleted, and shovels start after their queues exist and stop before those are deleted.
  - rabbitmq - a wrong memory or disk limit, a stuck stream or a new member no longer makes the guard refuse the run that repairs it.
  - rabbitmq - automatic updates leave Erlang alone.
  - rabbitmq - a list as a permission, reserved names, unknown plugins and settings with line breaks are refused; plugins may be separated by spaces.
