/** Runs Vitest with its own flags and paths, and with the names of areas (`test-areas.mjs`). */
import { parseCLI } from 'vitest/node';
import { filtersFor, testFiles } from './test-areas.mjs';

const words = process.argv.slice(2);
const files = testFiles();

const filtersAmong = (count) => parseCLI(['vitest', 'run', ...words.slice(0, count)]).filter.length;
/** Only Vitest knows which of its flags take a value. */
const isFilter = (at) => !words[at].startsWith('-') && filtersAmong(at + 1) > filtersAmong(at);

try {
  const expanded = words.flatMap((word, at) => (isFilter(at) ? filtersFor(word, files) : word));
  process.argv.splice(2, words.length, 'run', ...expanded);
} catch (error) {
  console.error(error.message);
  process.exit(2);
}
await import('../node_modules/vitest/vitest.mjs');
