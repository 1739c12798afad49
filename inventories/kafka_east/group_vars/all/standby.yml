---
# See tests/lab/kafka.py.
kafka_version: 4.3.2
kafka_standby_heap: 256

credentials_files:
  - {secret: kafka/shop, path: /etc/shop/kafka.json}
