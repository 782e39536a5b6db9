# A tag vVERSION builds and tests the packages, and attaches them to a draft release.
# A manual run only stores them as an artifact.
name: release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    container: debian:bookworm
    timeout-minutes: 180
    strategy:
      matrix:
        include:
          - arch: x86_64
            suite: packages --short --packages build/packages archive glibc deb wheel image
          - arch: aarch64
            suite: arm64
    env:
      DEBFULLNAME: ${{ vars.DEBFULLNAME }}
      DEBEMAIL: ${{ vars.DEBEMAIL }}
    steps:
      - name: Install Git, which gives the build its commit ID
        run: |
          apt-get -q update
          apt-get -q install -y --no-install-recommends bzip2 ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchains
      - name: Compare the tag with the version
        if: github.ref_type == 'tag'
        run: |
          grep -qF " version: '${GITHUB_REF_NAME#v}'" meson.build || {
            echo "::error::$GITHUB_REF_NAME is not the version in meson.build"
            exit 1
          }
      - run: tools/package --arch ${{ matrix.arch }} build/packages
      - run: tools/test ${{ matrix.suite }}
      - run: mv build/packages/SHA256SUMS build/packages/SHA256SUMS.${{ matrix.arch }}
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.arch }}
          path: build/packages
          if-no-files-found: error

  draft:
    if: github.event_name == 'push'
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          merge-multiple: true
      - run: cat SHA256SUMS.* >SHA256SUMS && rm SHA256SUMS.*
      - run: sha256sum --check SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes ./*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
