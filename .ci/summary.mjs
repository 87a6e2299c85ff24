/**
 * Prints the end of a run of .ci/run or .ci/long: the slowest test files, what failed, and
 * `N passed, N failed`. Its arguments are folders with NAME.log and NAME.code for each step, and NAME.json if
 * the step ran Vitest. With `--units`, each folder is a unit of .ci/long, which has a file `seconds` once it
 * has ended.
 */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseArgs, stripVTControlCharacters } from 'node:util';

/** Some CI systems keep only the end of the output, so all failures together get this many lines. */
const failureLines = 120;

const { values, positionals: folders } = parseArgs({
  options: { units: { type: 'boolean' } },
  allowPositionals: true,
});
const read = (path) => (existsSync(path) ? readFileSync(path, 'utf8') : '');
const linesOf = (text) =>
  stripVTControlCharacters(text)
    .split('\n')
    .filter((line) => line.trim() !== '' && !/^\s+at .*(node_modules|node:|<anonymous>\))/.test(line));

/** A step that runs no tests counts as one test. So does a Vitest that fails and names no failure. */
function resultOf(step) {
  const code = read(`${step}.code`).trim() || 'unknown';
  const tests = read(`${step}.json`);
  const result = tests === '' ? { files: [], passed: code === '0' ? 1 : 0, failures: [] } : JSON.parse(tests);
  if (code !== '0' && result.failures.length === 0)
    result.failures.push({ name: `step ${basename(step)}, exit code ${code}`, log: read(`${step}.log`) });
  return result;
}

function resultsIn(folder) {
  // A unit that has not run has not passed.
  if (values.units && read(join(folder, 'seconds')) === '')
    return [
      { files: [], passed: 0, failures: [{ name: `${basename(folder)} has not run to its end`, log: '' }] },
    ];
  const logs = readdirSync(folder).filter((name) => name.endsWith('.log'));
  return logs.map((name) => resultOf(join(folder, basename(name, '.log'))));
}

const results = folders.flatMap(resultsIn);
const failures = results.flatMap((result) => result.failures);
const passed = results.reduce((sum, result) => sum + result.passed, 0);
const slowest = results
  .flatMap((result) => result.files)
  .sort((a, b) => b.seconds - a.seconds)
  .slice(0, 20);

if (values.units) {
  console.log('\nThe units, and their real time:');
  for (const folder of folders) {
    const seconds = read(join(folder, 'seconds')).trim();
    const state = existsSync(join(folder, 'passed')) ? 'passed' : 'FAILED';
    if (seconds !== '') console.log(`${seconds.padStart(7)} s  ${basename(folder)} ${state}`);
  }
}
if (slowest.length > 0) console.log('\nThe slowest test files:');
for (const { path, seconds } of slowest) console.log(`${seconds.toFixed(1).padStart(7)} s  ${path}`);
console.log();
const count = Math.max(1, Math.floor(failureLines / failures.length) - 1);
for (const { name, message, log } of failures) {
  console.log(`FAILED ${name}`);
  // An error says the most at its start, a log at its end.
  const lines = log === undefined ? linesOf(message).slice(0, count) : linesOf(log).slice(-count);
  for (const line of lines) console.log(`    ${line.slice(0, 300)}`);
}
console.log(`${passed} passed, ${failures.length} failed`);
process.exitCode = failures.length > 0 ? 1 : 0;
