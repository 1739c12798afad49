---
# Lab hosts share a few cores. With the default schedule, all backups start on the hour and make Elasticsearch drop members that wait for CPU.
etcd_backup_calendar: "00:10"
consul_backup_calendar: "00:20"
redis_backup_calendar: "00:30"
rabbitmq_backup_calendar: "00:40"
elasticsearch_backup_calendar: "00:50"
