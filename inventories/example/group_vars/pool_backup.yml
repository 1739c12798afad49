---
# These hosts have large disks and run little else, so the journal may use more space.
base_journal_size: 4G
