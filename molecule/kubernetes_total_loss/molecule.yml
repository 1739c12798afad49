---
# The site `kubernetes_addons` backs up to an off-site bucket. All its hosts are destroyed, and one command restores the cluster and its volumes.
scenario:
  name: kubernetes_total_loss
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kubernetes_addons
  env:
    HOLDFAST_SITE: kubernetes_addons
  playbooks:
    prepare: ../shared/fresh_with_bucket.yml
