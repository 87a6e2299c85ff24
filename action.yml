# GitHub composite action. It needs Node 26, and a runner has an older one. So add this step after the checkout,
# after actions/setup-node, and after `npm ci` if your scenarios import stormglass:
#   - uses: OWNER/stormglass@v0   (OWNER: the account that keeps this repository)
# The action runs the stormglass that your project has installed. If there is none, it builds the one in this repository.
name: Stormglass
description: Runs seeded fault scenarios, and reports violations as annotations, a job summary, JUnit XML and HTML timelines.
branding:
  icon: cloud-lightning
  color: gray-dark
inputs:
  command:
    description: 'The command to run. "run" runs the scenarios with many seeds. "report" merges the results of shards, whose folders you give in "arguments".'
    default: run
  arguments:
    description: 'Arguments of the command, such as "--seeds 200 --shard 1/4". They may span several lines, and are split at spaces. --reporter adds formats to those that the action always writes.'
    default: ''
  working-directory:
    description: The folder to run in.
    default: .
  out:
    description: Folder for the result, reports and repro files; absolute, or relative to the working directory.
    default: stormglass-out
  artifact:
    description: Name of the artifact to which the "out" folder is uploaded. Leave it empty to upload nothing. Each shard needs its own name.
    default: stormglass
outputs:
  exit-code:
    description: '0 passed, 1 a violation, 2 bad or unsupported input, 3 nondeterminism or an internal error, 4 undecided or coverage not met.'
    value: ${{ steps.stormglass.outputs.exit-code }}
runs:
  using: composite
  steps:
    - id: stormglass
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      # Inputs come in as variables: as part of the script their text would be run.
      env:
        COMMAND: ${{ inputs.command }}
        ARGUMENTS: ${{ inputs.arguments }}
        OUT: ${{ inputs.out }}
      run: |
        # upload-artifact takes a pattern: it refuses `.` and `..` in it, and expands `*`, `?` and `[`.
        node -p '"pattern=" + path.resolve(process.env.OUT).replace(/[*?[]/g, "[$&]")' >> "$GITHUB_OUTPUT"
        at=$PWD
        while [ "$at" != / ] && [ ! -x "$at/node_modules/.bin/stormglass" ]; do at=$(dirname "$at"); done
        if [ "$at" != / ]; then
          program=("$at/node_modules/.bin/stormglass")
        else
          built=$GITHUB_ACTION_PATH/dist/scenarios/cli/main.js
          # Built once, whatever npm is told in the job: to leave out devDependencies, or scripts.
          [ -f "$built" ] || (cd "$GITHUB_ACTION_PATH" && npm ci --include=dev --ignore-scripts --no-audit --no-fund && npm run build)
          program=(node "$built")
        fi
        # To the end of the input, which `read` counts as an error.
        read -r -d '' -a words <<< "$ARGUMENTS" || true
        # Of a repeated option, the last value counts. So the user's reporters join the list below.
        more=$(printf ' %s' "${words[@]}" | sed -nE "s/.* --reporter[ =][\"']?([^ \"']+).*/,\1/p")
        case " ${words[*]}" in *' --out'[\ =]*) echo '::warning::--out in "arguments" has no effect. Set the input "out".' ;; esac
        # What an earlier step left is not to be taken for this one's.
        rm -f "$OUT/summary.md"
        code=0
        "${program[@]}" "$COMMAND" "${words[@]}" --reporter "terminal,github,junit,markdown,html$more" --out "$OUT" || code=$?
        echo "exit-code=$code" >> "$GITHUB_OUTPUT"
        if [ -f "$OUT/summary.md" ]; then cat "$OUT/summary.md" >> "$GITHUB_STEP_SUMMARY"; fi
        exit "$code"
    - if: ${{ always() && inputs.artifact != '' && steps.stormglass.outputs.pattern != '' }}
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.artifact }}
        # The folder itself may be hidden, as .stormglass is. Hidden files in it, such as .env, stay out.
        include-hidden-files: true
        path: |
          ${{ steps.stormglass.outputs.pattern }}
          !${{ steps.stormglass.outputs.pattern }}/**/.*
        if-no-files-found: warn
