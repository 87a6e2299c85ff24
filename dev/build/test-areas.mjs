/** Divides the tests into areas, and chooses the files that the words of `npm test -- WORDS` name. */
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** The folders of each area. A file belongs to the nearest of these folders above it. */
export const areas = {
  core: ['core'],
  host: ['core/host', 'scenarios/cli/group', 'dev/kill', 'dev/machines'],
  world: ['sim'],
  node: ['sim/programs'],
  servers: ['sim/programs/servers'],
  checkers: ['properties'],
  histories: ['properties/history'],
  reports: ['reports'],
  pages: ['scenarios/engine/page'],
  engine: ['scenarios/engine', 'scenarios/testing', 'scenarios/worker'],
  programs: ['scenarios/programs'],
  backend: ['scenarios/backends', 'scenarios/cli/backends', 'dev/programs'],
  raft: [
    'scenarios/catalogue',
    'scenarios/bugs',
    'scenarios/replica',
    'scenarios/coverage-goals',
    'scenarios/backends/serve',
    'dev/corpus',
  ],
  cli: ['scenarios/cli'],
  docs: ['dev/documents', 'dev/examples'],
  dev: ['dev'],
};

const isBelow = (file, folder) => file.startsWith(`${folder}/`);

/** The areas whose folder is the nearest above a file. Any count but one is a mistake in `areas`. */
export function areasOf(file) {
  const above = Object.values(areas)
    .flat()
    .filter((folder) => isBelow(file, folder));
  const nearest = above.find((folder) => !above.some((other) => isBelow(other, folder)));
  return Object.keys(areas).filter((area) => areas[area].includes(nearest));
}

/** All test files, relative to the repository. */
export function testFiles() {
  const topFolders = new Set(Object.values(areas).flatMap((folders) => folders.map((f) => f.split('/')[0])));
  return [...topFolders]
    .flatMap((top) => readdirSync(root + top, { recursive: true }).map((file) => `${top}/${file}`))
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => file.endsWith('.test.ts') && !file.includes('/node_modules/'));
}

/**
 * Turns a word of the command line into filters for Vitest. A path stays as it is.
 * @throws RangeError if the word is neither an area nor a path
 */
export function filtersFor(word, files) {
  if (Object.hasOwn(areas, word)) return files.filter((file) => areasOf(file)[0] === word);
  const isPath = /[./\\]/.test(word) || files.some((file) => file.split(/[./]/).includes(word));
  if (isPath) return [word];
  const lines = Object.entries(areas).map(([area, folders]) => `  ${area.padEnd(10)} ${folders.join(', ')}`);
  throw new RangeError(`There is no area "${word}". Name a path, or one of these:\n${lines.join('\n')}`);
}
