import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './installed-package.test-support.ts';

const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { exports: object };
const entries = Object.keys(exports)
  .filter((entry) => entry !== './package.json')
  .map((entry) => `stormglass${entry.slice(1)}`);

/** A scenario that cannot be loaded unless every entry exports something. */
export function importsAll(name: string, syntax: 'import' | 'require'): string {
  const isImport = syntax === 'import';
  return [
    ...entries.map((entry, i) =>
      isImport ? `import * as entry${i} from '${entry}';` : `const entry${i} = require('${entry}');`,
    ),
    `const all = [${entries.map((_, i) => `entry${i}`).join(', ')}];`,
    "if (all.some((entry) => Object.keys(entry).length === 0)) throw new Error('an entry is empty');",
    `${isImport ? 'export default' : 'module.exports ='} entry0.scenario({`,
    `  name: '${name}', nodes: 1, durationMs: 100, process: () => ({ receive() {}, wake() {} }), properties: [],`,
    '});',
  ].join('\n');
}
