name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *"
  # Starts the audit and the soak by hand.
  workflow_dispatch:

permissions:
  contents: read

jobs:
  ci:
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # The tests need Debian's packages, and root for network namespaces.
    container:
      image: node:26-bookworm
      options: --init --privileged
    steps:
      - uses: actions/checkout@v7
        with:
          # The compatibility tests build the last release.
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v3
      - run: git config --global --add safe.directory '*'
      - run: bash .ci/run

  test:
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    # macOS and Windows are for development, so their jobs only report.
    continue-on-error: ${{ matrix.os != 'ubuntu-latest' }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm test
      # These are too slow for npm test, but should run on every system too.
      - run: >-
          npm test -- suites/fencing/files client/test/calls/lease-throttle client/test/calls/write-queue
          client/test/locks/several-locks client/test/jobs/dates

  audit:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # The lockfile has the versions that the build copies into raftd's bundles. The project's own
      # pnpm 10 knows only audit endpoints that npm has retired.
      - run: npx --yes pnpm@11 --pm-on-fail=ignore audit --prod

  list-soak-jobs:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - id: list
        shell: bash
        run: |
          names=$(npm run --silent soak -- --help | awk '/^  / { print $1 }' | jq -Rnc '[inputs]')
          echo "names=$names" >>"$GITHUB_OUTPUT"

  soak:
    needs: list-soak-jobs
    strategy:
      fail-fast: false
      matrix:
        name: ${{ fromJSON(needs.list-soak-jobs.outputs.names) }}
    runs-on: ubuntu-latest
    container:
      image: node:26-bookworm
      options: --init --privileged
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v3
      - run: git config --global --add safe.directory '*'
      - run: bash .ci/install
      - if: matrix.name == 'windows'
        run: bash .ci/install-wine
      - if: matrix.name == 'power'
        run: bash .ci/install-qemu
      - if: matrix.name == 'stores'
        run: bash .ci/install-stores
      - if: matrix.name == 'kubernetes'
        run: >-
          micromamba install --yes --prefix "$HOME/.cache/raftd/kubernetes" --channel conda-forge
          kubernetes-client kubernetes-server
      - run: npm run soak -- "$NAME"
        env:
          NAME: ${{ matrix.name }}
          # Enough for every mutant.
          RAFTD_MUTANT_MINUTES: 300
