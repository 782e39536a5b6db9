# Every week, this runs the suites that are too slow for .ci/run, and the gate at full length.
name: scheduled
on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  suite:
    runs-on: ubuntu-24.04
    container:
      image: debian:bookworm
      options: --privileged # The package tests start containers of their own.
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        suite: [sweeps, sanitizers, plain, libc++, arm64, packages, clients, applications, cpython, real]
    steps:
      - name: Install Git
        run: |
          apt-get -q update
          apt-get -q install -y --no-install-recommends bzip2 ca-certificates curl git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0 # A test reads the scenarios of released commits.
      - uses: ./.github/actions/toolchains
      - name: Install MongoDB, which Debian lacks
        if: matrix.suite == 'applications'
        run: |
          micromamba create --yes --override-channels --channel conda-forge --prefix /opt/mongodb mongodb
          ln -s /opt/mongodb/bin/mongod /usr/local/bin/
      - run: tools/test "$SUITE"
        env:
          SUITE: ${{ matrix.suite }}

  verdicts:
    runs-on: ubuntu-24.04
    container: debian:bookworm
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        test: [gate, gate_extremes, changed_settings, exhibit_causes]
    env:
      GATE_ROWS: all
      GATE_SEEDS: 1001..2000
      GATE_GUIDED_RUNS: 500
      EXTREMES_KEYS: .
      SETTINGS_STRIDE: 1
      EXHIBIT_STRIDE: 1
      EXHIBIT_SEEDS: 10
    steps:
      - run: apt-get -q update && apt-get -q install -y --no-install-recommends bzip2 ca-certificates
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchains
      - run: tools/odradek --which
      - run: python3 tests/verdicts/${{ matrix.test }}_test.py
