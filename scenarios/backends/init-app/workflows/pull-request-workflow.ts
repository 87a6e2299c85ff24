/** The text of a GitHub workflow that tries what a pull request changes. */
import type { App } from '../app.ts';
import { workflowParts } from './workflow-parts.ts';

/**
 * @param scenario its path in the project
 * @param project the folder of the project in its repository
 */
export function pullRequestWorkflow(app: App, scenario: string, project: string): string {
  const { stormglass, install, build, inRepository } = workflowParts(app, project);
  return `# Move this file to .github/workflows/ to enable it.
name: Stormglass for pull requests
on: pull_request
permissions:
  contents: read
# A new push cancels the earlier run of this file for the same pull request.
concurrency:
  group: \${{ github.workflow_ref }}-\${{ github.event.number }}
  cancel-in-progress: true
defaults:
  run:
    shell: bash
    working-directory: ${inRepository('.')}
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
${install}${build}
      - name: Try what the changes can affect
        env:
          BASE: origin/\${{ github.base_ref }}
        run: |
          code=0
          ${stormglass} run --scenario ${scenario} --changed "$BASE" --time-limit 10m \\
            --reporter terminal,github,markdown --out stormglass-out || code=$?
          if [ -f stormglass-out/summary.md ]; then cat stormglass-out/summary.md >> "$GITHUB_STEP_SUMMARY"; fi
          exit "$code"
      - if: \${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: stormglass
          path: ${inRepository('stormglass-out')}
          if-no-files-found: ignore
          overwrite: true
`;
}
