---
# PostgreSQL members, each with `name` and `address`. Defaults to the site's PostgreSQL hosts.
kong_database_servers: "{{ lookup('holdfast.platform.hosts', 'postgresql') }}"

# Rotation
# --------
# Phase that the rotate entry point runs. Set by playbooks/rotate.yml.
kong_database_rotation_phase: "{{ rotation_phase | default('added') }}"
