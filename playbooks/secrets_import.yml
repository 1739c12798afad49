---
# Imports values that are already in use into the site's secrets, from the file secrets_import_file.
# secrets_import_replace=true allows it to replace existing values.
- name: Import secrets
  hosts: all
  strategy: linear
  gather_facts: false
  tags: [always]
  tasks:
    - name: Import the secrets from the file
      holdfast.platform.secrets_import:
        file: "{{ secrets_import_file }}"
        replace: "{{ secrets_import_replace | default(false) | bool }}"
        extra: "{{ lookup('holdfast.platform.provided', 'site_secrets', site_secrets | default({})) }}"
      register: secrets_imported

    - name: Show the result of the import
      ansible.builtin.debug:
        msg: "{{ {'created': secrets_imported.created, 'replaced': secrets_imported.replaced, 'unchanged': secrets_imported.unchanged} }}"
      run_once: true
