/** Every block of TypeScript in the manual type-checks under strict flags, or another test runs it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root, runNode } from '../../../scenarios/cli/tests/installed-package.test-support.ts';
import * as stormglass from '../../../scenarios/backends/index.ts';
import { examples } from '../fixes.test-support.ts';
import { allPages, markedBlocks, projectOf, readPage } from '../manual.test-support.ts';

const pages = allPages();
const project = projectOf(pages, [
  'vitest',
  'fast-check',
  'express',
  'ioredis',
  'pg',
  'mongodb',
  'aedes',
  '@grpc',
  '@types',
]);

const text = pages.map(readPage).join('\n');
const fixes = markedBlocks('fix', text);
const copies = markedBlocks('from', text);
const forJest = markedBlocks('jest', text);

/**
 * The blocks that are neither a file nor a fix, as modules. A file that another of its name hides is among
 * them.
 */
function fragments(): string[] {
  const known = new Set([project.files, fixes, forJest, copies].flatMap((blocks) => [...blocks.values()]));
  return [...text.matchAll(/^ *```(?:ts|typescript)\n([^]*?)^ *```$/gm)]
    .map(([, block]) => block!)
    .filter((block) => !known.has(block))
    .map((block) => {
      if (/^import /m.test(block)) return block;
      const names = Object.keys(stormglass).filter((name) => block.includes(`${name}(`));
      return `import { ${names.join(', ')} } from 'stormglass';\n${block}`;
    });
}

test('the blocks that are not type-checked here are those that other tests run', () => {
  // services.long.test.ts and double-charge.long.test.ts run the fixes, and .ci/install the project for Jest.
  const fixed = [
    ...examples.map(({ file }) => file),
    'src/server.ts',
    'sender.ts',
    'raft.go',
    'stormglass/engine.ts',
    'stormglass/ledger.mts',
    'stormglass/lock.ts',
    'stormglass/raft.ts',
    'visits.ts',
    'payout-job.ts',
    'orders.ts',
    'teams.ts',
    'lists.ts',
    'shop.ts',
  ];
  expect([...fixes.keys()].sort()).toEqual(fixed.sort());
  expect([...forJest.keys()]).toEqual(['package.json', 'tsconfig.json', 'wallet.test.ts']);
});

test('a block that shows a file of a recipe is that file', () => {
  expect(copies.size).toBeGreaterThan(0);
  for (const [path, block] of copies) expect(block).toBe(readFileSync(join(root, 'docs', path), 'utf8'));
});

test('all other blocks and the recipes type-check', () => {
  const files = [...project.files.keys()].filter((name) => name.endsWith('.ts'));
  // A file that is no longer recognised would pass unseen.
  expect([...files].sort()).toMatchInlineSnapshot(`
    [
      "bank-api.ts",
      "bank-server.ts",
      "bank.scenario.ts",
      "box-office.ts",
      "broker.ts",
      "bully.ts",
      "cart-client.ts",
      "cart-load.ts",
      "checks.ts",
      "coordinator.ts",
      "core.scenario.ts",
      "core.ts",
      "early-acks.ts",
      "failover.ts",
      "fenced.scenario.ts",
      "fenced.ts",
      "figure-8.test.ts",
      "figure-8.ts",
      "freeze.ts",
      "graceful-client.ts",
      "graceful-shop.ts",
      "group-client.ts",
      "group-scenario.ts",
      "hall.ts",
      "invoice-numbers.ts",
      "invoices.ts",
      "kv.ts",
      "lists-scenario.ts",
      "lists.ts",
      "log.ts",
      "mailer-client.ts",
      "mailer.scenario.ts",
      "mailer.ts",
      "members.ts",
      "no-gap.ts",
      "orders-client.ts",
      "orders-scenario.ts",
      "orders.ts",
      "paid-twice.test.ts",
      "payer.ts",
      "payments.ts",
      "payout-job.ts",
      "payouts-client.ts",
      "payouts-scenario.ts",
      "payouts.ts",
      "points.ts",
      "provider-check.ts",
      "provider.ts",
      "records.ts",
      "redirect.ts",
      "register.ts",
      "rules.ts",
      "seats.test.ts",
      "selectors.ts",
      "sender-scenario.ts",
      "sender.ts",
      "shard.ts",
      "shop-deployed.ts",
      "shop.ts",
      "src/server.ts",
      "steps-down.ts",
      "stormglass/ledger.scenario.ts",
      "teams-client.ts",
      "teams-scenario.ts",
      "teams.ts",
      "teller.ts",
      "tickets.ts",
      "two-leaders.ts",
      "visitor.ts",
      "visitors.ts",
      "visits-scenario.ts",
      "visits.ts",
      "votes.ts",
      "wallet-client.ts",
      "wallet-faults.ts",
      "wallet-property.ts",
      "wallet-scenario.ts",
      "wallet.test.ts",
      "wallet.ts",
    ]
  `);
  for (const [i, fragment] of fragments().entries()) {
    files.push(`fragment-${i}.ts`);
    project.write(`fragment-${i}.ts`, fragment);
  }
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
  // This repository does not install the types of pg.
  project.write(
    'pg.d.ts',
    `declare module 'pg' {
       class Pool {
         constructor(options: { connectionString: string | undefined } | { host: string; user: string; query_timeout?: number });
         on(event: 'error', listener: (error: Error) => void): this;
         query(text: string, values?: unknown[]): Promise<{ rows: any[] }>;
       }
       class Client extends Pool {
         connect(): Promise<void>;
         end(): Promise<void>;
       }
       class DatabaseError extends Error {
         code: string | undefined;
       }
     }`,
  );
  project.write('tsconfig.json', JSON.stringify({ compilerOptions, files: [...files, 'pg.d.ts'] }));
  const tsc = join(root, 'node_modules/typescript-native/bin/tsc');
  expect(runNode(project.folder, [tsc, '-p', 'tsconfig.json'])).toEqual({ code: 0, out: '', err: '' });
});
