---
bugfixes:
  - A site's own service keeps working if a built-in service of this release has its name.
