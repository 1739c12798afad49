---
# collections/ is excluded: it contains a symlink to the checkout, which ansible-lint would follow endlessly.
profile: production
offline: true
exclude_paths:
  - .ansible/
  - .cache/
  - .lab/
  - .venv/
  - changelogs/
  - collections/
  - tests/
