---
# The example application: its database, its way in from the edge, and its release.
postgresql_databases: {shop: {}}
postgresql_roles:
  shop_app: {secret: postgresql/shop_app, member_of: [shop], settings: {role: shop}}
site_secrets:
  postgresql: {shop_app: {rotation: alternate}}

nginx_sites:
  shop: {paths: {/: {service: kubernetes_gateway}}}

kubernetes_content_namespaces:
  shop:
    allow:
      web: {podSelector: {matchLabels: {app: shop}}, ingress: [{ports: [{port: 8080}]}]}

kubernetes_apps_credentials:
  - {namespace: shop, name: database, secret: postgresql/shop_app, database: shop}

kubernetes_apps_releases:
  shop:
    chart: files/charts/shop
    timeout: "{{ shop_timeout | default('5m') }}"
    values:
      host: shop.{{ site_domain }}
      image: "{{ lab_registry }}/python:{{ shop_tag | default(1) }}"
