---
# The tests start the upstream server for /api/ and /private/.
office: &office
  to: ["http://127.0.0.1:8099"]
  strip: true
nginx_sites:
  prometheus: {paths: {/: {service: prometheus}}}
  office:
    names: [office.edge.internal, www.edge.internal]
    paths:
      /: {files: /srv/office, fallback: /index.html}
      /api/: {<<: *office}
      /private/: {<<: *office, login: nginx/office}
      /slow/: {<<: *office, limit: 2}
      /inside/: {<<: *office, allow: [10.1.0.0/16]}
