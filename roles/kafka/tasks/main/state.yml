---
- name: Reconcile the topics, users, ACLs and quotas
  holdfast.platform.kafka_state:
    guard: "{{ __kafka_guard }}"
    topics: "{{ lookup('holdfast.platform.kafka', 'topics', __kafka_site.kafka_topics) }}"
    accounts: "{{ lookup('holdfast.platform.kafka', 'accounts', __kafka_accounts) }}"
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  run_once: true
