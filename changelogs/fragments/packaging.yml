---
bugfixes:
  - "``requirements.txt`` includes passlib on every Python version, because ansible-core 2.19 needs it to hash passwords."
  - The collection archive and the wheel contain only the inventory ``example``, and no lab.
