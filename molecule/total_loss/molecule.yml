---
# The default lab backs up to an off-site bucket. All its hosts are destroyed, twice, and one command rebuilds the site at other addresses.
scenario:
  name: total_loss
  test_sequence: [create, prepare, converge, side_effect ../shared/unchanged.yml, side_effect, destroy]
ansible:
  playbooks:
    prepare: ../shared/fresh_with_bucket.yml
