---
- name: Apply the configuration
  holdfast.platform.bundle:
    name: elasticsearch
    defaults: {unit: "{{ __elasticsearch_unit }}", effect: restart}
    files: "{{ __elasticsearch_files }}"
    directories: {/etc/elasticsearch: {owner: root, group: elasticsearch, mode: "2750"}}
    # Check that the keystore accepts the declared settings, or the member would fail to start later.
    validate: "{{ [__elasticsearch_run.split(' ')[:-1] + [__elasticsearch_run.split(' ')[-1] ~ '.keystore']] if __elasticsearch_keystore else [] }}"
  register: __elasticsearch_bundle
