---
neo4j_heap: 4GiB
neo4j_page_cache: 8GiB           # should hold the graph and its indexes

neo4j_users:
  catalog: {secret: neo4j/catalog}
