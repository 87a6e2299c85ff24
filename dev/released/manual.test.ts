/** Programs that follow the manual of 0.11.0 keep working. `manual.long.test.ts` runs the slower ones. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { root, runNode } from '../../scenarios/cli/tests/installed-package.test-support.ts';
import { expectAsShown, manual, type Shown } from './manual.test-support.ts';

const compilerOptions = {
  strict: true,
  noUncheckedIndexedAccess: true,
  exactOptionalPropertyTypes: true,
  allowImportingTsExtensions: true,
  noEmit: true,
  skipLibCheck: true,
  target: 'es2023',
  module: 'nodenext',
  types: ['node'],
};

test('they compile, and each name that a page lists can be imported', () => {
  const listed = parse(readFileSync(manual.pathOf('names.yaml'), 'utf8')) as Record<string, string>;
  for (const [i, [entry, names]] of Object.entries(listed).entries())
    writeFileSync(manual.pathOf(`names-${i}.ts`), `export type { ${names.trim().split(/\s+/).join()} } from '${entry}';`);
  const folders = readdirSync(manual.pathOf('.')).filter((name) => !name.includes('.') && name !== 'node_modules');
  writeFileSync(manual.pathOf('tsconfig.json'), JSON.stringify({ compilerOptions, include: ['*.ts', ...folders] }));
  const tsc = join(root, 'node_modules/typescript-native/bin/tsc');
  expect(runNode(manual.pathOf('.'), [tsc])).toEqual({ code: 0, out: '', err: '' });
});

test.each<Shown>([
  ['readme/stale-read.ts', '--seeds 20', 'linearizable-register'],
  ['install/wallet-scenario.ts', '--seeds 20', 'balanceIsNotNegative'],
  ['protocols-write-a-protocol/bully.ts', '--seed 1', 'one-leader'],
  ['protocols-write-a-protocol/rules.ts', '--seed 1', 'acks-are-durable'],
  ['core-machine/stormglass/ledger.scenario.ts', '--seeds 3', null],
  ['testbed-scenarios/early-acks.ts', '--seed 1', 'committed-durable'],
  ['testbed-scenarios/kv.ts', '--seeds 2', null],
  ['register/register.ts', '--seed 3', 'linearizable-cas-register'],
  ['streamed-log/log.ts', '--seeds 10', null],
])('%s gives its verdict', expectAsShown);

test('the world of its own pings until it gets a response', () => {
  expect(runNode(manual.pathOf('testbed-sim'), ['ping.mjs']).out).toContain('3 messages lost');
});

test.each([
  'histories-check/stale.jsonl',
  'histories-check/tickets.jsonl --model histories-check/tickets.ts',
  'jepsen-history/partition.edn',
])('%s is not linearizable', async (words) => {
  expect(await manual(`check ${words}`)).toMatchObject({ code: 1, out: expect.stringContaining('Not linearizable') });
});

test('the history of transactions has a write skew', async () => {
  const ran = await manual('check histories-transactions/skew.jsonl');
  expect(ran).toMatchObject({ code: 1, out: expect.stringContaining('Write skew') });
});

test('Node itself loads the second version of the ledger, with the first', () => {
  const script = `const { default: ledger } = await import('./ledger-2.mts');
    console.log(ledger.version, ledger.previous.version, Object.keys(ledger.commands).join());`;
  const { out } = runNode(manual.pathOf('core-machine/stormglass'), ['--input-type=module', '-e', script]);
  expect(out).toBe('2 1 deposit,transfer,close\n');
});
