---
minor_changes:
  - "``holdfast pin`` (playbook ``pin``) records the downloads' checksums and the images' digests in the site's lock file, and later runs enforce them."
  - "``holdfast mirror`` selects the site in the same way as the other commands, so that it uses that site's lock file."
bugfixes:
  - Jaeger 2.12.0 is downloaded from the release ``v1.75.0``, where upstream publishes it.
  - "``holdfast mirror`` fails and gives the remedy if a named artifact has no download. Without names, it warns."
