---
# Logins in Chromium to the monitoring pages, a protected path and Vault. The site is inventories/sso.
scenario:
  name: sso
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/sso
  env:
    HOLDFAST_SITE: sso
