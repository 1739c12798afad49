---
postgresql_databases:
  app: {schemas: [app], extensions: [vector]}
