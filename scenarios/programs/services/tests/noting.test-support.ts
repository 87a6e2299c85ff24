/** Small systems whose programs use a copy of `stormglass/notes`. */
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { onTestFinished } from 'vitest';
import type { Property, Scenario, SeedResult, WrittenSpec } from '../../../backends/index.ts';
import { calls, inMacrotask, runSeed, scenario, services } from '../../../backends/index.ts';

const notes = readFileSync(join(import.meta.dirname, '../../../../sim/notes.ts'), 'utf8');
/** The simulator would compile `notes.ts` again in each folder, but it loads CommonJS as it is. */
const compiledNotes = transformSync(notes, { loader: 'ts', format: 'cjs', platform: 'node' }).code;

/** The head takes no line of its own. */
export const head = `import { record, sometimes } from './notes.cjs'; import { setTimeout as sleep } from 'node:timers/promises'; `;

export function folderWithNotes(files: { readonly [name: string]: string }): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'notes-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const all = {
    'package.json': '{ "type": "module" }',
    'notes.ts': notes,
    'notes.cjs': compiledNotes,
    ...files,
  };
  for (const [name, text] of Object.entries(all)) writeFileSync(join(folder, name), text);
  return folder;
}

/** `a.js` and `b.js` become services, and the function `call` of `client.js` the workload. */
export function noting(
  programs: { readonly [file: string]: string },
  properties: readonly Property[],
  more: Partial<WrittenSpec> = {},
): Scenario {
  const withHead = Object.entries(programs).map(([file, text]) => [
    file,
    file.endsWith('.js') ? head + text : text,
  ]);
  const from = folderWithNotes(Object.fromEntries(withHead));
  const hosts = ['a', 'b'].filter((name) => `${name}.js` in programs);
  const hasClient = 'client.js' in programs;
  return scenario({
    name: 'noting',
    durationMs: 2_000,
    process: services(
      Object.fromEntries(hosts.map((name) => [name, { run: `./${name}.js`, restartMs: 100 }])),
      {
        from,
        ...(hasClient && { client: './client.js' }),
      },
    ),
    ...(hasClient && { workload: calls({ call: ({ unique }) => ({ job: unique() }) }, { thinkMs: 100 }) }),
    properties,
    ...more,
  });
}

export function resultOf(world: Scenario, withTimeline = false): Promise<SeedResult> {
  return inMacrotask(() => runSeed(world, 1, { withTimeline }));
}
