# Move this file to .github/workflows/ to switch it on.
name: Stormglass for pull requests
on: pull_request
permissions:
  contents: read
# A new push cancels the earlier run of this file for the same pull request.
concurrency:
  group: ${{ github.workflow_ref }}-${{ github.event.number }}
  cancel-in-progress: true
defaults:
  run:
    shell: bash
    working-directory: "."
jobs:
  changed:
    name: Changed code
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          # --changed needs the history, to find the merge base.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v6
        with: { node-version: 20 }
      - run: npm install
      - name: Try what the changes can affect
        env:
          BASE: origin/${{ github.base_ref }}
        run: |
          code=0
          npx --no-install stormglass run --scenario stormglass/app.scenario.mjs --changed "$BASE" --time-limit 10m \
            --reporter terminal,github,markdown --out stormglass-out || code=$?
          if [ -f stormglass-out/summary.md ]; then cat stormglass-out/summary.md >> "$GITHUB_STEP_SUMMARY"; fi
          exit "$code"
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: stormglass
          path: "stormglass-out"
          if-no-files-found: ignore
          overwrite: true
