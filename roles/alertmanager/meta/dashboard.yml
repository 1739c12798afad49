---
title: Alertmanager
panels:
  - title: Failed notifications
    description: Failures in the last 5 minutes. Above 0, receivers are not being notified. The member's log has the reason.
    unit: count
    query: sum by (host) (increase(alertmanager_notifications_failed_total{zone=~"$zone"}[5m]))
  - title: Notifications sent
    description: Notifications to all receivers in the last 5 minutes. Each member sends only those that the others have not sent.
    unit: count
    query: sum by (host) (increase(alertmanager_notifications_total{zone=~"$zone"}[5m]))
  - title: Active alerts
    description: Alerts on each member. If the counts differ, a Prometheus server cannot reach one of the members.
    unit: count
    query: sum by (host) (alertmanager_alerts{state="active",zone=~"$zone"})
  - title: Cluster size per member
    description: If a member sees fewer members than exist, notifications may be duplicated.
    unit: count
    query: max by (host) (alertmanager_cluster_members{zone=~"$zone"})
