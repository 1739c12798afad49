---
argument_specs:
  main:
    short_description: Connect Kong to its database
    description: The variables of defaults/main.yml, with their types.
    options:
      kong_database_servers:
        description: PostgreSQL members, each with `name` and `address`. Defaults to the site's PostgreSQL hosts.
        type: list
        elements: dict
      kong_database_rotation_phase:
        description: Phase that the rotate entry point runs. Set by playbooks/rotate.yml.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
  verify:
    short_description: Log in to the database with Kong's credentials
    description: Read-only. Uses the variables of the main entry point.
    options: {}
  rotate:
    short_description: Run one phase of a password rotation on Kong's database proxy
    description: Uses the variables of the main entry point. Safe to rerun.
    options: {}
