---
major_changes:
  - The new command ``holdfast`` (the Python package in ``cli/``) creates, deploys and operates a site without a checkout; the ``make`` targets now call it.
