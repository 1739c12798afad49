---
# The site `full` backs up to an off-site bucket. All its hosts are destroyed, and one command rebuilds the site at other addresses.
scenario:
  name: total_loss_full
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/full
  env:
    HOLDFAST_SITE: full
  playbooks:
    prepare: ../shared/fresh_with_bucket.yml
