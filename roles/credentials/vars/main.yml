---
__credentials_unneeded: "{{ not credentials_files }}"
