/**
 * Runs guards with and without their fixes, and leaves the checkout as it is. Each test file is bundled with
 * all the sources that it imports, so a bundle can hold a changed source. One process of Vitest then runs all
 * bundles, because starting it takes longer than most guards do.
 */
import { build, type Plugin } from 'esbuild';
import { execa } from 'execa';
import { existsSync, mkdtempDisposableSync, readFileSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { JsonTestResults } from 'vitest/node';
import { keepUrl } from '../build/import-meta.mjs';
import { testMs } from '../build/time-limits.ts';
import { pathOfEntry, root, undoneSources, type Entry } from './entries.test-support.ts';

/** `caught`: an assertion of the guard has failed. `broken`: the guard has not run, or has thrown. */
interface Outcome {
  readonly kind: 'passed' | 'caught' | 'broken';
  readonly message: string;
}

/** An interaction script is compared with its file as a snapshot. */
const failedAssertion = /^(AssertionError|Error: Snapshot `)/;

const fixedBundle = ({ guard }: Entry): string => `fixed-${guard.file.replaceAll('/', '-')}.test.mjs`;
const undoneBundle = ({ name }: Entry): string => `undone-${name}.test.mjs`;

async function bundle(file: string, outfile: string, changed: ReadonlyMap<string, string>): Promise<void> {
  const sources: Plugin = {
    name: 'sources',
    setup({ onLoad }) {
      onLoad({ filter: /\.ts$/ }, async ({ path }) => {
        const source = changed.get(path) ?? readFileSync(path, 'utf8');
        const url = JSON.stringify(pathToFileURL(path).href);
        return { contents: await keepUrl(source, path, url), loader: 'ts' };
      });
    },
  };
  await build({
    entryPoints: [join(root, file)],
    outfile,
    plugins: [sources],
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    logLevel: 'silent',
  });
}

function outcomeOf(report: JsonTestResults, bundleName: string, { guard }: Entry): Outcome {
  const file = report.testResults.find(({ name }) => basename(name) === bundleName);
  if (file?.message) return { kind: 'broken', message: file.message };
  const tests = file?.assertionResults.filter(({ title }) => title === guard.test) ?? [];
  const [test] = tests;
  if (test === undefined || tests.length > 1)
    return { kind: 'broken', message: `${guard.file} has ${tests.length} tests of that name.` };
  const message = test.failureMessages?.[0] ?? `Its status is "${test.status}".`;
  if (test.status === 'passed') return { kind: 'passed', message };
  return { kind: failedAssertion.test(message) ? 'caught' : 'broken', message };
}

function problemOf(report: JsonTestResults, entry: Entry): string | null {
  const guard = `The guard of ${pathOfEntry(entry.name)}, "${entry.guard.test}",`;
  const fixed = outcomeOf(report, fixedBundle(entry), entry);
  if (fixed.kind !== 'passed')
    return `${guard} does not pass as the code is. If you have renamed it, change "guard".\n${fixed.message}`;
  const undone = outcomeOf(report, undoneBundle(entry), entry);
  if (undone.kind === 'passed')
    return `${guard} passes although the fix is undone. Change the test or "undo", so that it meets the bug.`;
  if (undone.kind === 'broken')
    return `${guard} fails with the fix undone, but not by an assertion. Check "undo".\n${undone.message}`;
  return null;
}

/**
 * @returns by the name of each entry, why its guard proves nothing; null if it passes as the code is, and
 *   fails by an assertion with the fix undone
 */
export async function runGuards(entries: readonly Entry[]): Promise<ReadonlyMap<string, string | null>> {
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'corpus-'));
  const folder = temporary.path;
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'), 'junction');
  for (const [name, file] of new Map(entries.map((entry) => [fixedBundle(entry), entry.guard.file])))
    await bundle(file, join(folder, name), new Map());
  for (const entry of entries)
    await bundle(entry.guard.file, join(folder, undoneBundle(entry)), undoneSources(entry));

  const names = entries.map(({ guard }) => `${RegExp.escape(guard.test)}$`).join('|');
  const flags = [
    `--testNamePattern=${names}`,
    `--testTimeout=${testMs}`,
    '--reporter=json',
    '--outputFile=report.json',
    '--no-isolate',
    '--maxWorkers=1',
    // Otherwise Vitest would write a missing snapshot into the checkout.
    '--update=none',
    // The bundles are plain JavaScript, so Node can load them without the slower loader of Vite.
    '--experimental.viteModuleRunner=false',
    '--experimental.nodeLoader=false',
  ];
  const vitest = join(root, 'node_modules/vitest/vitest.mjs');
  const { all } = await execa(process.execPath, [vitest, 'run', ...flags], {
    cwd: folder,
    all: true,
    reject: false,
  });
  const reportPath = join(folder, 'report.json');
  if (!existsSync(reportPath)) throw new Error(`Vitest has written no report of the guards.\n${all}`);
  const report = JSON.parse(readFileSync(reportPath, 'utf8')) as JsonTestResults;
  return new Map(entries.map((entry) => [entry.name, problemOf(report, entry)]));
}
