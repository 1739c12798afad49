---
# Ollama in three zones, behind nginx. The site is inventories/ollama.
scenario:
  name: ollama
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/ollama
  env:
    HOLDFAST_SITE: ollama
