---
apiVersion: v2
name: shop
description: A web application that stores orders in the site's PostgreSQL
version: 1.0.0
