---
__oauth2_proxy_packages: [curl, ca-certificates]
__oauth2_proxy_unit: oauth2-proxy.service
__oauth2_proxy_sso: "{{ lookup('holdfast.platform.sso', 'pages') }}"
__oauth2_proxy_ping: [curl, --silent, --show-error, --fail, --max-time, "20", --unix-socket, /run/oauth2-proxy.sock, "http://localhost/ping"]
__oauth2_proxy_files:
  /etc/holdfast/oauth2_proxy/oauth2-proxy.cfg: {group: oauth2-proxy, mode: "0640"}
  /etc/holdfast/oauth2_proxy/ca.crt: {content: "{{ __oauth2_proxy_sso.ca }}", when: "{{ __oauth2_proxy_sso.ca | length > 0 }}"}
  /etc/systemd/system/oauth2-proxy.socket: {effect: none}
