# .github/workflows/sweep.yml: one job builds odradek or restores it from the cache, four jobs run
# one shard each, and a final job merges the results.
# Failures become annotations, and a table is added to the run summary.
#
# To use this in your repository, change the three values under `env`.
name: sweep
on:
  pull_request:
  schedule:
    - cron: "0 3 * * *"

env:
  ODRADEK_REPOSITORY: ${{ github.repository }} # OWNER/odradek
  ODRADEK_VERSION: ${{ github.sha }} # A tag or a commit.
  SCENARIOS: scenarios/chaos # The folder with your scenarios.

jobs:
  build:
    runs-on: ubuntu-24.04
    steps:
      - id: cache
        uses: actions/cache@v4
        with:
          path: odradek.tar.gz
          key: odradek-ubuntu-24.04-${{ env.ODRADEK_VERSION }}
      - if: steps.cache.outputs.cache-hit != 'true'
        uses: actions/checkout@v4
        with:
          repository: ${{ env.ODRADEK_REPOSITORY }}
          ref: ${{ env.ODRADEK_VERSION }}
          path: odradek
      - if: steps.cache.outputs.cache-hit != 'true'
        run: odradek/tools/recipes/bundle.sh odradek.tar.gz
      - uses: actions/upload-artifact@v4
        with:
          name: odradek
          path: odradek.tar.gz

  shard:
    needs: build
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          name: odradek
      - run: tar -xzf odradek.tar.gz
      # Exit codes 1 and 2 are results; the merge job reports them.
      - run: odradek-bundle/odradek sweep "$SCENARIOS" --seeds 1..100 --shard ${{ matrix.shard }}/4 --out shard-${{ matrix.shard }} || [ $? -le 2 ]
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: shard-${{ matrix.shard }}
          path: shard-${{ matrix.shard }}

  result:
    needs: shard
    if: always()
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/download-artifact@v4
      - run: tar -xzf odradek/odradek.tar.gz
      - run: odradek-bundle/odradek merge shard-1 shard-2 shard-3 shard-4 --out sweep --report junit=sweep.xml
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: sweep
          path: |
            sweep
            sweep.xml
