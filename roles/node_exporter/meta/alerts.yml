---
groups:
  - name: node_exporter
    rules:
      - alert: HostDown
        expr: up{job="node_exporter"} == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.host }} in zone {{ $labels.zone }} has been unreachable for 5 minutes"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#hostdown

      - alert: ZoneDown
        expr: max by (zone) (up{job="node_exporter"}) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: All hosts in zone {{ $labels.zone }} have been unreachable for 2 minutes
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#zonedown

      - alert: DiskFull
        expr: >-
          max by (host, zone, mountpoint) (
            1 - node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|squashfs|iso9660|fuse.*"} / node_filesystem_size_bytes
          ) > 0.9
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.host }} is {{ $value | humanizePercentage }} full"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#diskfull

      # Compared with the clock of Prometheus, which scrapes every 15 seconds.
      - alert: ClockSkew
        expr: abs(node_time_seconds - timestamp(node_time_seconds)) > 2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The clock on {{ $labels.host }} is off by {{ $value | humanizeDuration }}"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#clockskew

      # Drift is checked hourly, and a deployment in progress also changes files.
      - alert: ConfigurationDrift
        expr: sum by (host, zone, bundle) (holdfast_drifted_files) > 0
        for: 90m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} files of bundle {{ $labels.bundle }} on {{ $labels.host }} were changed manually"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#configurationdrift

      - alert: CertificateExpiringSoon
        expr: holdfast_certificate_expiry_timestamp_seconds - time() < 7 * 24 * 3600
        labels: {severity: critical}
        annotations:
          summary: "Certificate {{ $labels.certificate }} of {{ $labels.service }} on {{ $labels.host }} expires in {{ $value | humanizeDuration }}"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#certificateexpiringsoon

      # A file system that was never writable is intentionally read-only, unless services depend on it.
      - alert: FilesystemReadOnly
        expr: >-
          max by (host, zone, mountpoint) (node_filesystem_readonly{fstype=~"ext[234]|xfs|btrfs|zfs"}) == 1
          and on (host, mountpoint) (
            node_filesystem_readonly{mountpoint=~"/|/var|/var/lib|/var/log"}
            or mount:node_filesystem_writable:seen
          )
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.host }} is read-only"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#filesystemreadonly

      # The size metrics of such a file system disappear, so DiskFull cannot fire.
      - alert: FilesystemError
        expr: max by (host, zone, mountpoint) (node_filesystem_device_error{fstype=~"ext[234]|xfs|btrfs|zfs", device_error!="permission denied"}) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.host }} returns errors"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#filesystemerror

      - alert: InodesLow
        expr: max by (host, zone, mountpoint) (1 - node_filesystem_files_free{fstype=~"ext[234]|xfs|btrfs|zfs"} / node_filesystem_files) > 0.9
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.host }} has used {{ $value | humanizePercentage }} of its inodes"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#inodeslow

  - name: holdfast/node_exporter/slow
    interval: 1m
    rules:
      # Only for disks that are low on space, which excludes disks that are cleaned up regularly.
      - alert: DiskFillingUp
        expr: >-
          max by (host, zone, mountpoint) (
            predict_linear(node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|squashfs|iso9660|fuse.*"}[6h], 24 * 3600) < 0
            and node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.4
            and node_filesystem_avail_bytes offset 6h
          )
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.mountpoint }} on {{ $labels.host }} is predicted to be full within a day"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#diskfillingup

      # Mount points that have been writable. A series expires an hour after the unmount.
      - record: mount:node_filesystem_writable:seen
        expr: >-
          group by (host, mountpoint) (min_over_time(node_filesystem_readonly{fstype=~"ext[234]|xfs|btrfs|zfs"}[10m]) == 0)
          or last_over_time(mount:node_filesystem_writable:seen[1h]) and on (host, mountpoint) last_over_time(node_filesystem_readonly[1h])

      - alert: HostMemoryLow
        expr: max by (host, zone) (node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes) < 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.host }} has only {{ $value | humanizePercentage }} of its memory available"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#hostmemorylow

      - alert: OomKill
        expr: max by (host, zone) (increase(node_vmstat_oom_kill[15m])) > 0
        labels: {severity: warning}
        annotations:
          summary: "The kernel on {{ $labels.host }} killed a process for lack of memory"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#oomkill

      - alert: UnitFailed
        expr: max by (host, zone, name) (node_systemd_unit_state{state="failed"}) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The systemd unit {{ $labels.name }} on {{ $labels.host }} has failed"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#unitfailed

      - alert: RaidDegraded
        expr: max by (host, zone, device) (node_md_disks_required - ignoring (state) node_md_disks{state="active"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The RAID array {{ $labels.device }} on {{ $labels.host }} is degraded"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#raiddegraded

      - alert: MetricsMissing
        expr: >-
          up{job="node_exporter"} == 1 unless on (host) (
            node_filesystem_avail_bytes
            and on (host) node_memory_MemAvailable_bytes
            and on (host) node_vmstat_oom_kill
            and on (host) node_time_seconds
            and on (host) node_systemd_units
            and on (host) holdfast_certificate_expiry_timestamp_seconds
            and on (host) node_textfile_scrape_error == 0
          )
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.host }} responds, but disk, memory, clock, systemd or textfile metrics are missing"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#metricsmissing
