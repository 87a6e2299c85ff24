name: ci
on:
  push:
  pull_request:
# A newer push cancels the run of an older one.
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
# No run may depend on the zone of the machine.
env:
  TZ: Asia/Kolkata
jobs:
  # It answers in a few minutes, and the longer jobs start only if it passes.
  quick:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: '26.15.1'
          cache: npm
      # This also builds.
      - run: npm ci --no-audit --no-fund
      - run: npm test
  test:
    needs: quick
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      matrix:
        # Exact versions, so that a new release of Node does not fail an old commit. Only the tests depend on the
        # version, so one job runs all parts and the others run only those.
        include:
          - { node: '26.15.1', parts: '' }
          - { node: '26.10.0', parts: tests }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - uses: actions/setup-go@v6
        with: { go-version: '1.26', cache: false }
      - run: bash .ci/run ${{ matrix.parts }}
  # The two commands of the README, in the shell that each system has.
  readme:
    needs: quick
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        system: [windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: '26.15.1'
          cache: npm
      - run: npm ci && npm start
      - run: npm ci && npm test
  other-systems:
    needs: quick
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        system: [windows-latest, macos-latest]
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: '26.15.1'
          cache: npm
      # This also builds.
      - run: npm ci --no-audit --no-fund
      - run: node dist/dev/golden/main.js
      - name: The example of init services, with the installed package
        run: |
          mkdir ../example
          npm pack --ignore-scripts --pack-destination ../example
          cp .ci/example.mjs ../example
          cd ../example
          npm init -y
          npm install --save-dev ./stormglass-*.tgz express ioredis
          node example.mjs
