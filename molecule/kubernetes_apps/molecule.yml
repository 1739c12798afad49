---
# A cluster as part of a site: a chart behind the edge that writes to PostgreSQL, under rotation, a failed upgrade and a zone loss.
scenario:
  name: kubernetes_apps
  test_sequence:
    - create
    - prepare
    - check
    - converge
    - side_effect ../shared/unchanged.yml
    - side_effect ../shared/unchanged_in_check_mode.yml
    - verify
    - side_effect
    - destroy
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kubernetes_apps
  env:
    HOLDFAST_SITE: kubernetes_apps
