---
bugfixes:
  - After a major upgrade of PostgreSQL or a confirmed data loss, backups of the new cluster no longer expire WAL that the previous cluster needs for
    point-in-time recovery within the recovery window.
