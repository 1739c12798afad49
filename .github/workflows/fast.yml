---
name: Fast tests
on:
  push:
  pull_request:
permissions:
  contents: read
jobs:
  fast:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: make test-fast
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: reports
          path: .cache/reports
          include-hidden-files: true
