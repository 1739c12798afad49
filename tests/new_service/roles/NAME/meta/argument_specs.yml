---
argument_specs:
  main:
    short_description: Run NAME
    description: The variables of defaults/main.yml, with their types.
    options:
      NAME_connections:
        description: Maximum number of concurrent connections per host.
        type: int
        default: 1000
  verify:
    short_description: Verify NAME
    description: Read-only. Uses the variables of the main entry point.
    options: {}
