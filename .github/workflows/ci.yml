# Runs .ci/run for every push to main and every pull request.
name: ci
on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    container:
      image: debian:bookworm
      options: --init --privileged # Virtual time needs ptrace and namespaces.
    timeout-minutes: 90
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
      - run: .ci/run
