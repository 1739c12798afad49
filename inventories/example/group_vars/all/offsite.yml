---
# A versioned and locked bucket at another provider, from which a lost site is rebuilt. See docs/operations/offsite.md.
site_offsite:
  endpoint: https://s3.example.org
  region: eu-central-1
  bucket: north-backups
  access_key: north-backups
  secret_key: "{{ lookup('holdfast.platform.secret', 'offsite/secret_key') }}"

velero_offsite: true             # also the volumes of Kubernetes
