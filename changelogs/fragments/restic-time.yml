---
bugfixes:
  - Hosts with Python 3.9 or 3.10 read the time of every restic snapshot, whatever its number of fractional digits.
