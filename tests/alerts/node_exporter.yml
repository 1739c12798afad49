---
rule_files: [../../roles/node_exporter/meta/alerts.yml]
group_eval_order: [node_exporter, holdfast/node_exporter/slow]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="node_exporter", host="data-a1", zone="a"}', values: 1x2 0x10}
      - {series: 'up{job="node_exporter", host="data-b1", zone="b"}', values: 1x12}
      - {series: 'up{job="etcd", host="data-b1", zone="b"}', values: 0x12}      # covered by another alert
    alert_rule_test:
      - {eval_time: 6m, alertname: HostDown, exp_alerts: []}
      - eval_time: 8m
        alertname: HostDown
        exp_alerts:
          - exp_labels: {severity: critical, job: node_exporter, host: data-a1, zone: a}
            exp_annotations:
              summary: data-a1 in zone a has been unreachable for 5 minutes
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#hostdown

  - interval: 1m
    input_series:
      - {series: 'up{job="node_exporter", host="data-a1", zone="a"}', values: 0x10}
      - {series: 'up{job="node_exporter", host="data-a2", zone="a"}', values: 1x4 0x5}
      - {series: 'up{job="node_exporter", host="data-b1", zone="b"}', values: 1x10}
    alert_rule_test:
      - {eval_time: 6m, alertname: ZoneDown, exp_alerts: []}
      - eval_time: 7m
        alertname: ZoneDown
        exp_alerts:
          - exp_labels: {severity: critical, zone: a}
            exp_annotations:
              summary: All hosts in zone a have been unreachable for 2 minutes
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#zonedown

  - interval: 1m
    input_series:
      - {series: 'node_filesystem_size_bytes{host="data-a1", zone="a", mountpoint="/", fstype="ext4"}', values: 100x10}
      - {series: 'node_filesystem_avail_bytes{host="data-a1", zone="a", mountpoint="/", fstype="ext4"}', values: 11x3 9x7}
      - {series: 'node_filesystem_size_bytes{host="data-a1", zone="a", mountpoint="/run", fstype="tmpfs"}', values: 100x10}
      - {series: 'node_filesystem_avail_bytes{host="data-a1", zone="a", mountpoint="/run", fstype="tmpfs"}', values: 0x10}
    alert_rule_test:
      - {eval_time: 8m, alertname: DiskFull, exp_alerts: []}
      - eval_time: 9m
        alertname: DiskFull
        exp_alerts:
          - exp_labels: {severity: critical, host: data-a1, zone: a, mountpoint: /}
            exp_annotations:
              summary: / on data-a1 is 91% full
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#diskfull

  - interval: 1h
    input_series:
      - {series: 'holdfast_certificate_expiry_timestamp_seconds{service="etcd", certificate="etcd", host="data-a1"}', values: 608400x5}  # 7 days and an hour
      - {series: 'holdfast_certificate_expiry_timestamp_seconds{service="redis", certificate="redis", host="data-a1"}', values: 9999999x5}
    alert_rule_test:
      - {eval_time: 1h, alertname: CertificateExpiringSoon, exp_alerts: []}
      - eval_time: 2h
        alertname: CertificateExpiringSoon
        exp_alerts:
          - exp_labels: {severity: critical, service: etcd, certificate: etcd, host: data-a1}
            exp_annotations:
              summary: Certificate etcd of etcd on data-a1 expires in 6d 23h 0m 0s
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#certificateexpiringsoon

  # Two disks each fill by 6% per hour, but one has plenty of space left.
  - interval: 5m
    input_series:
      - {series: 'node_filesystem_size_bytes{host="data-a1", zone="a", mountpoint="/", fstype="ext4"}', values: 1000x100}
      - {series: 'node_filesystem_avail_bytes{host="data-a1", zone="a", mountpoint="/", fstype="ext4"}', values: 800-5x100}
      - {series: 'node_filesystem_size_bytes{host="data-b1", zone="b", mountpoint="/", fstype="ext4"}', values: 10000x100}
      - {series: 'node_filesystem_avail_bytes{host="data-b1", zone="b", mountpoint="/", fstype="ext4"}', values: 9000-50x100}
    alert_rule_test:
      - {eval_time: 7h, alertname: DiskFillingUp, exp_alerts: []}
      - eval_time: 8h
        alertname: DiskFillingUp
        exp_alerts:
          - exp_labels: {severity: warning, host: data-a1, zone: a, mountpoint: /}
            exp_annotations:
              summary: / on data-a1 is predicted to be full within a day
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#diskfillingup

  - interval: 1m
    input_series:
      - {series: 'node_time_seconds{host="data-a1"}', values: 5+60x20}
      - {series: 'node_time_seconds{host="data-b1"}', values: 1+60x20}
    alert_rule_test:
      - {eval_time: 4m, alertname: ClockSkew, exp_alerts: []}
      - eval_time: 6m
        alertname: ClockSkew
        exp_alerts:
          - exp_labels: {severity: warning, host: data-a1}
            exp_annotations:
              summary: The clock on data-a1 is off by 5s
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#clockskew

  - interval: 5m
    input_series:
      - {series: 'holdfast_drifted_files{host="data-a1", zone="a", bundle="redis"}', values: 0x11 2x60}
      - {series: 'holdfast_drifted_files{host="data-a1", zone="a", bundle="etcd"}', values: 0x11 1x11 0x48}
    alert_rule_test:
      - {eval_time: 2h, alertname: ConfigurationDrift, exp_alerts: []}
      - eval_time: 3h
        alertname: ConfigurationDrift
        exp_alerts:
          - exp_labels: {severity: warning, host: data-a1, zone: a, bundle: redis}
            exp_annotations:
              summary: 2 files of bundle redis on data-a1 were changed manually
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#configurationdrift

  # /srv/data is remounted, / is read-only from the start, and /srv/archive is intentionally read-only.
  - interval: 1m
    input_series:
      - {series: 'node_filesystem_readonly{host="a1", mountpoint="/srv/data", fstype="ext4"}', values: 0x4 1x90}
      - {series: 'node_filesystem_readonly{host="b1", mountpoint="/", fstype="ext4"}', values: _x5 1x90}
      - {series: 'node_filesystem_readonly{host="a1", mountpoint="/srv/archive", fstype="ext4"}', values: 1x95}
    alert_rule_test:
      - {eval_time: 6m, alertname: FilesystemReadOnly, exp_alerts: []}
      - eval_time: 90m
        alertname: FilesystemReadOnly
        exp_alerts:
          - exp_labels: {severity: critical, host: a1, mountpoint: /srv/data}
            exp_annotations:
              summary: "/srv/data on a1 is read-only"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#filesystemreadonly
          - exp_labels: {severity: critical, host: b1, mountpoint: /}
            exp_annotations:
              summary: "/ on b1 is read-only"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#filesystemreadonly

  # Disks: I/O errors, inodes and RAID. Btrfs reports no inodes.
  - interval: 1m
    input_series:
      - {series: 'node_filesystem_device_error{host="a1", mountpoint="/srv", fstype="xfs", device_error="input/output error"}', values: _x5 1x15}
      - {series: 'node_filesystem_device_error{host="a1", mountpoint="/root/x", fstype="xfs", device_error="permission denied"}', values: 1x20}
      - {series: 'node_filesystem_files_free{host="a1", mountpoint="/", fstype="ext4"}', values: 50x4 5x15}
      - {series: 'node_filesystem_files{host="a1", mountpoint="/", fstype="ext4"}', values: 100x20}
      - {series: 'node_filesystem_files_free{host="b1", mountpoint="/", fstype="btrfs"}', values: 0x20}
      - {series: 'node_filesystem_files{host="b1", mountpoint="/", fstype="btrfs"}', values: 0x20}
      - {series: 'node_md_disks_required{host="a1", device="md0"}', values: 2x20}
      - {series: 'node_md_disks{host="a1", device="md0", state="active"}', values: 2x4 1x15}
      - {series: 'node_md_disks{host="a1", device="md0", state="spare"}', values: 0x20}
    alert_rule_test:
      - {eval_time: 9m, alertname: FilesystemError, exp_alerts: []}
      - eval_time: 10m
        alertname: FilesystemError
        exp_alerts:
          - exp_labels: {severity: critical, host: a1, mountpoint: /srv}
            exp_annotations:
              summary: "/srv on a1 returns errors"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#filesystemerror
      - {eval_time: 9m, alertname: InodesLow, exp_alerts: []}
      - eval_time: 10m
        alertname: InodesLow
        exp_alerts:
          - exp_labels: {severity: critical, host: a1, mountpoint: /}
            exp_annotations:
              summary: "/ on a1 has used 95% of its inodes"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#inodeslow
      - {eval_time: 9m, alertname: RaidDegraded, exp_alerts: []}
      - eval_time: 10m
        alertname: RaidDegraded
        exp_alerts:
          - exp_labels: {severity: warning, host: a1, device: md0}
            exp_annotations:
              summary: "The RAID array md0 on a1 is degraded"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#raiddegraded

  # Memory runs out, the kernel kills a process, and a unit fails. An old kill does not count.
  - interval: 1m
    input_series:
      - {series: 'node_memory_MemAvailable_bytes{host="a1"}', values: 50x4 5x15}
      - {series: 'node_memory_MemTotal_bytes{host="a1"}', values: 100x20}
      - {series: 'node_vmstat_oom_kill{host="a1"}', values: 3x4 4x25}
      - {series: 'node_systemd_unit_state{host="a1", name="holdfast-logs.service", state="failed"}', values: 0x4 1x15}
      - {series: 'node_systemd_unit_state{host="a1", name="ssh.service", state="active"}', values: 1x20}
    alert_rule_test:
      - {eval_time: 14m, alertname: HostMemoryLow, exp_alerts: []}
      - eval_time: 15m
        alertname: HostMemoryLow
        exp_alerts:
          - exp_labels: {severity: warning, host: a1}
            exp_annotations:
              summary: "a1 has only 5% of its memory available"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#hostmemorylow
      - {eval_time: 4m, alertname: OomKill, exp_alerts: []}
      - {eval_time: 25m, alertname: OomKill, exp_alerts: []}
      - eval_time: 6m
        alertname: OomKill
        exp_alerts:
          - exp_labels: {severity: warning, host: a1}
            exp_annotations:
              summary: "The kernel on a1 killed a process for lack of memory"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#oomkill
      - {eval_time: 9m, alertname: UnitFailed, exp_alerts: []}
      - eval_time: 10m
        alertname: UnitFailed
        exp_alerts:
          - exp_labels: {severity: warning, host: a1, name: holdfast-logs.service}
            exp_annotations:
              summary: "The systemd unit holdfast-logs.service on a1 has failed"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#unitfailed

  # The systemd collector stops working.
  - interval: 1m
    input_series:
      - {series: 'up{job="node_exporter", host="a1"}', values: 1x20}
      - {series: 'node_filesystem_avail_bytes{host="a1"}', values: 1x20}
      - {series: 'node_memory_MemAvailable_bytes{host="a1"}', values: 1x20}
      - {series: 'node_vmstat_oom_kill{host="a1"}', values: 1x20}
      - {series: 'node_time_seconds{host="a1"}', values: 1x20}
      - {series: 'holdfast_certificate_expiry_timestamp_seconds{host="a1"}', values: 1x20}
      - {series: 'node_textfile_scrape_error{host="a1"}', values: 0x20}
      - {series: 'node_systemd_units{host="a1"}', values: 1x4 stale}
    alert_rule_test:
      - {eval_time: 14m, alertname: MetricsMissing, exp_alerts: []}
      - eval_time: 15m
        alertname: MetricsMissing
        exp_alerts:
          - exp_labels: {severity: warning, job: node_exporter, host: a1}
            exp_annotations:
              summary: "node_exporter on a1 responds, but disk, memory, clock, systemd or textfile metrics are missing"
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
