---
__keepalived_instances: >-
  {{ query('holdfast.platform.vrrp_instances', {'address': keepalived_address, 'router_id': keepalived_router_id,
     'interface': keepalived_interface, 'check': keepalived_check, 'port': keepalived_port, 'path': keepalived_path,
     'ca': keepalived_ca, 'instances': keepalived_instances}) }}

# The same health checks, run against the virtual IPs.
__keepalived_probes: >-
  {%- set probes = {'urls': [], 'checks': []} -%}
  {%- for one in __keepalived_instances -%}
  {%- set message = 'the service does not respond at the virtual IP ' ~ one.ip -%}
  {%- if one.check == 'tcp' -%}
  {%- set _ = probes.checks.append({'failure_message': message, 'expect': '^open$',
  'argv': ['timeout', '5', 'bash', '-c', ': </dev/tcp/' ~ one.ip ~ '/' ~ one.port ~ ' && echo open']}) -%}
  {%- else -%}
  {%- set _ = probes.urls.append({'failure_message': message, 'url': one.check ~ '://' ~ one.ip ~ ':' ~ one.port ~ one.path}
  | combine({'ca': one.ca} if one.check == 'https' else {})) -%}
  {%- endif -%}
  {%- endfor -%}
  {{ probes }}
