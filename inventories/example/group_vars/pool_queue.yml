---
# Redis and RabbitMQ share hosts with 16 GB of memory.
redis_maxmemory: 4GiB
rabbitmq_memory: 0.3
