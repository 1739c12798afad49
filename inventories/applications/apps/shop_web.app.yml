---
artifact: files/dist/shop-web-{version}.tar.gz
version: "1.0.0"
static: true
port: 8010
route: {site: shop}
