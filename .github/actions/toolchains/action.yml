name: Toolchains
description: Install the compilers and runtimes that Odradek and its tests require.
runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@v3
    - shell: bash
      run: |
        tools/toolchain/install /opt/toolchain
        echo /opt/toolchain/bin >>"$GITHUB_PATH"
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
    - uses: stCarolas/setup-maven@v5
      with:
        maven-version: 3.10.3
    - uses: actions/setup-go@v7
      with:
        go-version-file: tests/clients/go/go.mod
    - uses: actions/setup-node@v7
      with:
        node-version: 26
