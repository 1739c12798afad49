---
# An example of an S3 endpoint's CA. Its key was discarded.
elasticsearch_trusted_ca: "{{ lookup('ansible.builtin.file', site_directory ~ '/files/storage-ca.crt') }}"
