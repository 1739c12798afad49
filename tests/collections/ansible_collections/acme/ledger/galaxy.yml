---
namespace: acme
name: ledger
version: 1.0.0
readme: README.md
authors: [Holdfast contributors]
dependencies: {holdfast.platform: "*"}
