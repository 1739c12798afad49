---
# The lab's server has no S3 module, so each site reads the other's snapshots from a shared directory.
elasticsearch_repositories:
  own: {type: fs, settings: {location: "/srv/shared/{{ site_name }}"}}
  other: {type: fs, settings: {location: "/srv/shared/{{ site_peer.name }}", readonly: true}}
elasticsearch_standby_repository: other
