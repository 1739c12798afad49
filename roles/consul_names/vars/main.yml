---
__consul_names_unit: holdfast-consul-names.service
__consul_names_watch: holdfast-consul-resolver.path
__consul_names_script: "{{ lookup('ansible.builtin.file', role_path ~ '/../../plugins/module_utils/_consul/resolver.py') }}"
__consul_names_files:
  /etc/holdfast/consul_names/dnsmasq.conf: {comments: "#"}
  /etc/systemd/resolved.conf.d/holdfast-consul.conf: {unit: systemd-resolved.service, when: "{{ __consul_names_host.resolved }}"}
  # These take effect at the next start, because `.consul` names do not resolve while the forwarder restarts.
  /etc/systemd/system/holdfast-consul-names.service: {effect: none}
  /etc/systemd/system/holdfast-consul-resolver.path: {effect: none}
  /etc/systemd/system/holdfast-consul-resolver.service: {effect: none}
  /usr/local/lib/holdfast/consul_names/first: {mode: "0755", effect: none, content: "#!/usr/bin/python3\n{{ __consul_names_script }}\n"}
