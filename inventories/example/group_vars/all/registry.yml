---
registry_storage: {object_store: registry}      # shared by the members, so that users can push

registry_users:
  ci: {secret: registry/ci}
