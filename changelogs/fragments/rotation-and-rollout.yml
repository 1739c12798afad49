---
bugfixes:
  - A rotation now stops if a member of the service is unreachable, or if ``--limit`` excludes all of them. It used to discard the secret in use.
  - Backup SSH keys can now be rotated after the backup stores' host key, and Kong's and Grafana's database passwords after a PostgreSQL secret.
  - A rolling reboot or restart now stops if a connection is lost during a host's maintenance steps, instead of continuing with the next host.
