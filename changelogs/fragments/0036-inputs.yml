---
minor_changes:
  - The controller needs the Python package ``netaddr``; run ``pip install -r requirements.txt`` of the collection after the upgrade.
  - Networks can be written with a netmask, and firewall and ``pg_hba.conf`` sources as a range.
  - Sizes and durations take units. A partial retention map is merged with its default, and an unknown key is refused.
  - Reading a site warns of variables and files that have no effect, and of values that YAML changes. Files have limits of size, nesting and aliases.
bugfixes:
  - The restore playbook refuses ``--tags never``, which restored every service.
  - A Go template in a variable is refused when the inventory is read, with file, key and the advice to use ``!unsafe``.
  - Values of ``make`` variables such as ``TEXT`` and ``WHY`` reach the playbook as typed.
  - A reserved setting is also refused in nested form.
