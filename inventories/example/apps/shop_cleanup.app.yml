---
artifact: https://files.example.org/shop/shop-{version}-py3-none-any.whl
version: "1.0.0"
packages: [python3-psycopg2]
command: [python, -m, shop.cleanup]
schedule: "*-*-* 03:00"
needs: [postgresql/shop]
