name: long
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
jobs:
  long:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        part: [tests, coverage, nodes, go, install, kills, soak, gitlab]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: '26.15.1'
          cache: npm
      - uses: actions/setup-go@v6
        with: { go-version: '1.26', cache: false }
      - if: matrix.part == 'go'
        uses: mamba-org/setup-micromamba@v2
      - run: bash .ci/long ${{ matrix.part }}
      # `npx stormglass replay FILE` runs the repro of a violation again.
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: repros-${{ matrix.part }}
          path: stormglass-out
          if-no-files-found: ignore
