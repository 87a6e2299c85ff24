/** The text of a GitHub workflow that tries new seeds each night. */
import type { App } from '../app.ts';
import { workflowParts } from './workflow-parts.ts';

/**
 * @param scenario its path in the project
 * @param project the folder of the project in its repository
 */
export function nightlyWorkflow(app: App, scenario: string, project: string): string {
  const { stormglass, install, build, inRepository } = workflowParts(app, project);
  const prepare = `      - uses: actions/checkout@v7\n${install}`;
  const cache = (job: string): string => `path: ${inRepository('stormglass-failing')}
          key: stormglass-failing-\${{ github.run_id }}-\${{ github.run_attempt }}-${job}`;
  const restore = (job: string): string => `- uses: actions/cache/restore@v5
        with:
          ${cache(job)}
          restore-keys: stormglass-failing-`;
  const save = (job: string): string => `- if: \${{ !cancelled() }}
        uses: actions/cache/save@v5
        with:
          ${cache(job)}`;
  return `# Move this file to .github/workflows/ to enable it.
name: Stormglass at night
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
env:
  SEEDS: 200
defaults:
  run:
    shell: bash
    working-directory: ${inRepository('.')}
jobs:
  again:
    name: Failures of earlier nights
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
${prepare}${build}
      ${restore('again')}
      - name: Replay them, and forget those that pass now or are known
        run: |
          mkdir -p stormglass-failing
          shopt -s nullglob
          failed=0
          for repro in stormglass-failing/*.json; do
            code=0
            ${stormglass} replay "$repro" --other-seeds 5 --allow-known || code=$?
            case $code in
              0) rm "$repro" ;;
              1) failed=1; echo "::error::$repro still fails" ;;
              *) echo "::warning::$repro gave no verdict" ;;
            esac
          done
          exit "$failed"
      ${save('again')}
  seeds:
    name: New seeds
    needs: again
    if: \${{ !cancelled() }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
${prepare}${build}
      - name: Run this part of the seeds
        env:
          SHARD: \${{ matrix.shard }}
          SHARDS: \${{ strategy.job-total }}
        # Each night begins where the one before has ended.
        run: >-
          ${stormglass} run --scenario ${scenario}
          --seeds "$SEEDS" --first "$(((GITHUB_RUN_NUMBER - 1) * SEEDS + 1))" --shard "$SHARD/$SHARDS"
          --reporter terminal,html --no-what-if --out "stormglass-out/part-$SHARD"
      - if: \${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: part-\${{ matrix.shard }}
          # The artifact holds its own folder, because download-artifact makes none for a single artifact.
          path: ${inRepository('stormglass-out')}
          overwrite: true
  report:
    name: Report
    needs: seeds
    if: \${{ !cancelled() }}
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
${prepare}
      - uses: actions/download-artifact@v7
        with:
          pattern: part-*
          merge-multiple: true
          path: ${inRepository('stormglass-out')}
      ${restore('report')}
      - name: Keep the 20 newest failures for the next night
        run: |
          mkdir -p stormglass-failing
          shopt -s nullglob
          for repro in stormglass-out/part-*/*.shrunk.json stormglass-out/part-*/*-*[0-9a-f].json; do
            case $repro in */result-*) continue ;; esac
            if ((++new <= 10)); then cp "$repro" stormglass-failing/; fi
          done
          find stormglass-failing -name '*.json' -printf '%T@ %p\\n' | sort -rn | tail -n +21 |
            cut -d ' ' -f 2- | xargs -r -d '\\n' rm
      ${save('report')}
      - name: Merge the reports
        if: \${{ !cancelled() }}
        run: |
          code=0
          ${stormglass} report stormglass-out --reporter terminal,github,junit,markdown,html \\
            --out stormglass-out || code=$?
          if [ -f stormglass-out/summary.md ]; then cat stormglass-out/summary.md >> "$GITHUB_STEP_SUMMARY"; fi
          exit "$code"
      - if: \${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: stormglass
          path: ${inRepository('stormglass-out')}
          overwrite: true
`;
}
