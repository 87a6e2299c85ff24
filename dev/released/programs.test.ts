/**
 * Programs that were written for released commits compile against today's types, and run. `npm test` builds
 * first.
 */
import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { installPackage, root, runNode, type Ran } from '../../scenarios/cli/tests/installed-package.test-support.ts';

/** Oldest first. A folder holds what is new in its commit, and its programs may import the older ones. */
const commits = ['fff03b5', '49a797a', 'f16cced', '7ea3cc63', 'cacb7e0e', 'd19394fa', '10affc59', 'd1f40e22', '44b0a04e'];

const compilerOptions = {
  strict: true,
  exactOptionalPropertyTypes: true,
  noUncheckedIndexedAccess: true,
  rewriteRelativeImportExtensions: true,
  skipLibCheck: true,
  target: 'es2023',
  module: 'nodenext',
  types: ['node'],
};

const tsc = join(root, 'node_modules/typescript-native/bin/tsc');

let folder = '';
let compiled: Ran;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-programs-'));
  installPackage(folder, '@types', 'fast-check', 'vitest');
  for (const [i, commit] of commits.entries()) {
    if (i > 0) cpSync(join(folder, commits[i - 1]!), join(folder, commit), { recursive: true });
    const from = join(root, 'dev/released/programs', commit);
    for (const name of readdirSync(from)) cpSync(join(from, name), join(folder, commit, name.replace(/\.txt$/, '')));
  }
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, include: commits }));
  compiled = runNode(folder, [tsc]);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('all of them compile', () => {
  expect(compiled).toEqual({ code: 0, out: '', err: '' });
});

test('a new required member of an interface would break them', () => {
  const more = `import 'stormglass'; import 'stormglass/host';
    declare module 'stormglass' { interface FaultControl { first(): void } }
    declare module 'stormglass/host' { interface RunningReplica { second: number } }`;
  writeFileSync(join(folder, 'more.ts'), more);
  const files = ['more.ts', `${commits.at(-1)}/implementations.ts`];
  writeFileSync(join(folder, 'more.json'), JSON.stringify({ compilerOptions, files }));
  const { out } = runNode(folder, [tsc, '--project', 'more.json', '--noEmit']);
  expect(out).toContain("Property 'first' is missing");
  expect(out).toContain("Property 'second' is missing");
});

/** As each printed at its commit. */
test.each([
  ['fff03b5/by-hand', '2 ping\n2 message\nleader 3\n'],
  ['49a797a/raft-options', 'leader 1 184, follower 1 183, follower 1 183\n'],
  ['49a797a/records', 'ping\n'],
  ['f16cced/members', '0,1,2 4 a 0\n'],
  ['7ea3cc63/doubles', '0 c1x1\n'],
  ['10affc59/notes', 'noted\n'],
  ['10affc59/varied', 'lock-storm --nodes 5 --duration 20s --faults crashes,partitions\n'],
])('%s runs', (program, out) => {
  expect(runNode(folder, [`${program}.js`])).toEqual({ code: 0, out, err: '' });
});
