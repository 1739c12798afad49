---
# All names get a certificate from the site's CA. For the public, give a site a `certificate` and a `key` from a public CA.
# If you do that for `login`, also set `site_sso.ca: system`.
nginx_sites:
  shop:
    names: [shop.example.org]                 # its paths come from apps/
  catalog:
    names: [catalog.example.org]
    paths:
      /: {service: kubernetes_gateway, limit: 50}
  api:
    names: [api.example.org]
    paths:
      /: {service: kong, port: https}
  login:
    names: [login.example.org]
    paths:
      /: {service: keycloak}
      /admin/: {service: keycloak, allow: &staff [10.100.0.0/16]}      # the offices and the VPN
      /realms/master/: {service: keycloak, allow: *staff}              # the administrators' login

  # <name>.north.example.org, with single sign-on.
  dashboards: {paths: {/: {service: grafana, allow: *staff}}}
  metrics: {paths: {/: {service: prometheus, allow: *staff}}}
  alerts: {paths: {/: {service: alertmanager, allow: *staff}}}
  traces: {paths: {/: {service: jaeger, allow: *staff}}}
