---
__node_exporter_packages: [prometheus-node-exporter, dbus, openssl]
# The exporter only runs if something scrapes it.
__node_exporter_unneeded: "{{ lookup('holdfast.platform.sources', 'node_exporter', 'metrics') | length == 0 }}"

__node_exporter_unit: prometheus-node-exporter.service
__node_exporter_timer: holdfast-certificate-ends.timer
__node_exporter_pki: /etc/holdfast/pki/node_exporter
__node_exporter_self: "{{ lookup('holdfast.platform.hosts', 'node_exporter') | selectattr('name', 'equalto', inventory_hostname) | first }}"
__node_exporter_options:
  - "--web.listen-address={{ __node_exporter_self.address }}:{{ node_exporter_port }}"
  - --web.config.file=/etc/holdfast/node_exporter/web.yml
  # Holdfast's own scripts write their metrics here, such as backup status and certificate expiry.
  - --collector.textfile.directory=/var/lib/holdfast/*/metrics

# The exporter rejects duplicate flags, so `node_exporter_options` takes precedence over these.
__node_exporter_user_flags: "{{ node_exporter_options | holdfast.platform.listed | join(' ') }}"
__node_exporter_flags: >-
  {{ ([] if __node_exporter_user_flags is search('collector.filesystem.(ignored-)?mount-points') else [__node_exporter_mounts])
  + (['--collector.netdev.address-info'] if __node_exporter_virtual_ip and 'netdev.address-info' not in __node_exporter_user_flags else []) }}
# Debian's default also excludes /mnt, where data disks often are.
__node_exporter_mounts: --collector.filesystem.mount-points-exclude=^/(dev|proc|run|sys|media|var/lib/docker/.+|var/lib/containers/storage/.+)($|/)
__node_exporter_virtual_ip: "{{ inventory_hostname in lookup('holdfast.platform.hosts', 'keepalived') | map(attribute='name') }}"

__node_exporter_files:
  /etc/systemd/system/prometheus-node-exporter.service.d/*: {effect: none}      # takes effect at the next start
  /etc/holdfast/node_exporter/web.yml: {effect: none}      # reloaded for each connection
  /etc/systemd/system/holdfast-certificate-ends.*: {unit: "{{ __node_exporter_timer }}"}
  /usr/local/lib/holdfast/certificate-ends:
    mode: "0755"
    unit: "{{ __node_exporter_timer }}"
    content: "#!/usr/bin/python3\n{{ lookup('ansible.builtin.file', role_path ~ '/../../plugins/module_utils/_certificate/expiry.py') }}\n"
  /usr/local/lib/holdfast/drifted-files:
    mode: "0755"
    unit: "{{ __node_exporter_timer }}"
    content: "#!/usr/bin/python3\n{{ lookup('ansible.builtin.file', role_path ~ '/../../plugins/module_utils/_bundle/drifted.py') }}\n"

__node_exporter_ready:
  url: "https://{{ __node_exporter_self.address }}:{{ node_exporter_port }}/"
  ca: "{{ __node_exporter_pki }}/ca.crt"
  certificate: "{{ __node_exporter_pki }}/node_exporter.crt"
  key: "{{ __node_exporter_pki }}/node_exporter.key"
