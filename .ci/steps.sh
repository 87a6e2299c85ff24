# What .ci/run and .ci/long share. They define a function `part_NAME` for each part.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# No run may depend on the time zone of the machine.
export TZ=Asia/Kolkata
# As in vitest.config.ts: all cores are busy, so each process gets one thread for V8's background work.
export NODE_OPTIONS=--v8-pool-size=1
# The summary quotes the logs.
export NO_COLOR=1

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
# Where `step` writes.
logs=$scratch

# step NAME COMMAND...: runs a command, and keeps its output and its exit code for the summary.
# A failed step does not stop the others.
step() {
  local name=$1 began=$SECONDS code=0 job
  : >"$logs/$name.log"
  "${@:2}" >>"$logs/$name.log" 2>&1 &
  job=$!
  # With a pipe, a process that the command left behind would keep the step from ending.
  tail -n +1 -f -s 0.2 --pid "$job" "$logs/$name.log" | sed -u "s/^/$name| /"
  wait "$job" || code=$?
  echo "$code" >"$logs/$name.code"
  echo "$name: exit code $code after $((SECONDS - began)) s"
}

# test_step NAME COMMAND...: a step whose command is Vitest. The summary counts its tests.
test_step() {
  TEST_RESULTS=$logs/$1.json step "$@" --reporter=default --reporter=./.ci/test-results.mjs
}

# Installs the Debian package (second word) unless its command (first word) exists.
need() {
  command -v "$1" >/dev/null && return
  local sudo
  sudo=$([ "$(id -u)" = 0 ] || echo sudo)
  [ -e "$scratch/updated" ] || $sudo apt-get update || true
  touch "$scratch/updated"
  # If this fails, the tests that need the package fail and say so.
  $sudo apt-get install -y --no-install-recommends "$2" || true
}

# need_go VERSION: puts that Go on the PATH. Debian 12 has none that is new enough, so it comes from conda-forge.
need_go() {
  [[ $(go env GOVERSION 2>/dev/null) != "go$1"* ]] || return 0
  # If this fails, the tests that need Go use the installed one, or fail and say so.
  micromamba create -y -q -p "$scratch/go$1" -c conda-forge "go-nocgo=$1" || return 0
  PATH="$scratch/go$1/bin:$PATH"
}

# The tests need a real Redis, xmllint, a browser and Go. Here they fail without them, and are not skipped.
need_test_programs() {
  export STORMGLASS_REQUIRE_REDIS=1 STORMGLASS_REQUIRE_XMLLINT=1 STORMGLASS_REQUIRE_CHROMIUM=1 STORMGLASS_REQUIRE_GO=1
  need_go 1.26
  need redis-server redis-server
  need xmllint libxml2-utils
  [ -n "${STORMGLASS_CHROMIUM:-}" ] || need chromium chromium
}

# Refuses a name that is not in the array `parts`. It then installs what the parts need, and builds.
prepare() {
  local part
  for part in "$@"; do
    [[ " ${parts[*]} " == *" $part "* ]] || { echo "There is no part $part. Choose from: ${parts[*]}" >&2; exit 2; }
  done
  # One after the other, because apt takes a lock.
  for part in "$@"; do
    if declare -F "prepare_$part" >/dev/null; then "prepare_$part"; fi
  done
  # This also builds: npm runs `postprepare`.
  step npm-ci npm ci --no-audit --no-fund
  [ "$(cat "$logs/npm-ci.code")" = 0 ] || { node .ci/summary.mjs "$logs"; exit; }
}

at_once=2

# in_parallel COMMAND WORD...: runs the command once for each word, `$at_once` at a time.
in_parallel() {
  local word running=0
  for word in "${@:2}"; do
    [ $((running += 1)) -le "$at_once" ] || wait -n
    "$1" "$word" &
  done
  wait
}

# run_part PART ARGUMENT...: a part that ends before its last step counts as a failed step.
run_part() { ("part_$1" "${@:2}") || step "$1" false; }
