---
# An application's secret, in addition to those that the catalog declares.
site_secrets:
  elasticsearch: {shop: {length: 32, rotation: alternate}}
