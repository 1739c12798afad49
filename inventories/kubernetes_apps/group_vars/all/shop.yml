---
# The example application: its way in from the edge, what it needs, and its release.
nginx_sites:
  shop: {paths: {/: {service: kubernetes_gateway}}}
  old: {paths: {/: {service: kubernetes_gateway}}}      # for an Ingress

kubernetes_content_namespaces:
  shop:
    allow:
      web: {podSelector: {matchLabels: {app: shop}}, ingress: [{ports: [{port: 8080}]}]}

kubernetes_apps_credentials:
  - {namespace: shop, name: database, create: postgresql/shop}
  - {namespace: shop, name: cache, create: redis/shop}
  - {namespace: shop, name: queue, create: rabbitmq/shop}

kubernetes_apps_releases:
  shop:
    chart: files/charts/shop
    timeout: "{{ shop_timeout | default('5m') }}"
    values:
      host: shop.{{ site_domain }}
      image: "{{ lab_registry }}/python:{{ shop_tag | default(1) }}"
