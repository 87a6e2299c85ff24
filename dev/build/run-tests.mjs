/**
 * Runs Vitest on the tier that the first argument names (`test-tiers.mjs`). The other arguments are Vitest's
 * flags, paths, and names of areas (`test-areas.mjs`). A path or an area runs its files of both short tiers,
 * so that nobody has to know which of the two has a file.
 */
import { resolve } from 'node:path';
import { parseCLI } from 'vitest/node';
import { filtersFor, testFiles } from './test-areas.mjs';
import { tiers } from './test-tiers.mjs';

const [tier, ...words] = process.argv.slice(2);
const files = testFiles();

const filtersAmong = (count) => parseCLI(['vitest', 'run', ...words.slice(0, count)]).filter.length;
/** Only Vitest knows which of its flags take a value. */
const isFilter = (at) => !words[at].startsWith('-') && filtersAmong(at + 1) > filtersAmong(at);

try {
  const expanded = words.flatMap((word, at) => (isFilter(at) ? filtersFor(word, files) : word));
  const ofTier = filtersAmong(words.length) > 0 ? [] : files.filter(tiers[tier]).map((file) => resolve(file));
  const project = `--project=${tier === 'test:long' ? 'long' : '!long'}`;
  process.argv.splice(2, Infinity, 'run', ...ofTier, project, ...expanded);
} catch (error) {
  console.error(error.message);
  process.exit(2);
}
await import('../../node_modules/vitest/vitest.mjs');
