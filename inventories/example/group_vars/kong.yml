---
site_distribution: debian-12     # the vendor has no package for Debian 13
kong_version: "3.9.3"
kong_repository_fingerprint: ""  # required: the 40 digits of the vendor's key. See docs/services/kong.md#installation

# Only nginx may connect, and it passes on the client's address.
site_clients: "{{ lookup('holdfast.platform.hosts', 'nginx') | map(attribute='address') }}"
kong_trusted_ips: "{{ site_clients }}"

# Partners use the shop's API with a key and a quota of their own.
kong_services:
  orders:
    service: shop_api
    routes:
      orders: {hosts: [api.example.org], paths: [/api/orders], strip_path: false}
    plugins:
      key-auth: {hide_credentials: true}
      rate-limiting: {minute: 600, policy: local}

kong_consumers:
  partner: {key: kong/partner}
