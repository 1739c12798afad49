---
bugfixes:
  - The inventory of a lab that is not running no longer connects to its declared addresses, which other machines may have.
