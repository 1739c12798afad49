---
# A lab needs root on a Debian machine, so these jobs run on self-hosted runners with the label `debian`, and never for pull requests.
name: Scenarios
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: scenarios-${{ github.ref }}
jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      scenarios: ${{ steps.list.outputs.scenarios }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        run: |
          names=$(printf '%s\n' molecule/*/converge.yml | cut -d / -f 2 | jq --raw-input . | jq --slurp --compact-output .)
          echo "scenarios=$names" >> "$GITHUB_OUTPUT"

  scenario:
    needs: list
    name: ${{ matrix.scenario }}
    runs-on: [self-hosted, debian]
    timeout-minutes: 120     # includes the builds on a machine with an empty mirror
    strategy:
      fail-fast: false
      matrix:
        scenario: ${{ fromJSON(needs.list.outputs.scenarios) }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0     # `takeover` deploys the last release
          persist-credentials: false
      - run: make test SCENARIO="$SCENARIO"
        env:
          SCENARIO: ${{ matrix.scenario }}
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: reports-${{ matrix.scenario }}
          path: |
            .cache/reports/*/*.xml
            .cache/reports/*/journals
          include-hidden-files: true

  distribution:
    name: ${{ matrix.scenario }} on ${{ matrix.distro }}
    runs-on: [self-hosted, debian]
    timeout-minutes: 120
    # Ubuntu is not yet tested: docs/distributions.md
    continue-on-error: ${{ contains(matrix.distro, 'ubuntu') }}
    strategy:
      fail-fast: false
      matrix:
        distro: [debian-testing]
        scenario: [full, base, nginx, postgresql, postgresql_maintenance, prometheus, rabbitmq, redis]
        include:
          - {scenario: smoke, distro: "app=debian-12,backup=debian-12"}
          - {scenario: full, distro: app=debian-12}
          - {scenario: consul, distro: "debian-12,lock=debian-13"}
          - {scenario: kubernetes_operations, distro: "control=debian-12,application=debian-12"}
          - {scenario: full, distro: app=ubuntu-24.04}
          - {scenario: full, distro: ubuntu-26.04}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - if: contains(matrix.distro, 'ubuntu')
        run: apt-get install --yes ubuntu-keyring
      - run: make test SCENARIO="$SCENARIO" DISTRO="$DISTRO"
        env:
          SCENARIO: ${{ matrix.scenario }}
          DISTRO: ${{ matrix.distro }}
