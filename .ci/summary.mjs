/**
 * Prints the end of a run of .ci/run or .ci/long: the slowest test files, what failed, and
 * `N passed, N failed`. Its argument is a folder with NAME.log and NAME.code for each step, and NAME.json if
 * the step ran Vitest.
 */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

/** Some CI systems keep only the end of the output, so all failures together get this many lines. */
const failureLines = 120;

const folder = process.argv[2];
const read = (name) => (existsSync(join(folder, name)) ? readFileSync(join(folder, name), 'utf8') : '');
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
    result.failures.push({ name: `step ${step}, exit code ${code}`, log: read(`${step}.log`) });
  return result;
}

const results = readdirSync(folder)
  .filter((name) => name.endsWith('.log'))
  .map((name) => resultOf(basename(name, '.log')));
const failures = results.flatMap((result) => result.failures);
const passed = results.reduce((sum, result) => sum + result.passed, 0);
const slowest = results
  .flatMap((result) => result.files)
  .sort((a, b) => b.seconds - a.seconds)
  .slice(0, 20);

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
