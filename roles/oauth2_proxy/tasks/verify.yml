---
- name: Check that the proxy responds, and that this host can reach Keycloak
  holdfast.platform.host_health:
    checks:
      - {argv: "{{ __oauth2_proxy_ping }}", expect: OK, failure_message: OAuth2 Proxy does not respond}
    urls:
      - url: "{{ __oauth2_proxy_sso.issuer }}/protocol/openid-connect/certs"
        ca: "{{ '/etc/holdfast/oauth2_proxy/ca.crt' if __oauth2_proxy_sso.ca else omit }}"
        failure_message: logins fail, because this host cannot reach Keycloak or does not trust its certificate (site_sso.ca)
