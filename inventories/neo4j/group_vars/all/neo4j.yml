---
site_secrets:
  neo4j:
    shop: {rotation: alternate}

neo4j_users:
  shop: {secret: neo4j/shop}

# Lab hosts share one machine.
neo4j_heap: 384
neo4j_page_cache: 64
neo4j_rotation_drain: 5
