---
# The lab on Debian testing runs Valkey.
redis_flavor: "{{ 'valkey' if site_distribution | default('') == 'debian-testing' else 'redis' }}"
