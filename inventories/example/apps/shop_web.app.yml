---
# The four applications are those of examples/shop. Each archive has its checksum beside it, in <archive>.sha256.
artifact: https://files.example.org/shop/shop-web-{version}.tar.gz
version: "1.0.0"                 # only for the first deployment; then use `holdfast release`
static: true
port: 8010
route: {site: shop}
