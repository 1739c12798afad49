---
# Maintenance of a PostgreSQL cluster: backup stores, restore drills, reloads, the short lease, minor upgrades and replaced members.
scenario:
  name: postgresql_maintenance
  test_sequence: [create, prepare, converge, side_effect, destroy]
