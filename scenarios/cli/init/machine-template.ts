/** `init machine` writes a correct ledger and its scenario. docs/core/machine.md plants a bug in it. */
import type { Example } from './init-templates.ts';

const ledger = `\
import { stateMachine } from 'stormglass/host';

export default stateMachine({
  name: 'ledger',
  prefixes: ['account/', 'deposited'], // only commands may write these keys
  commands: {
    deposit(store, { to, amount }: { to: string; amount: number }) {
      store.put(\`account/\${to}\`, (store.get(\`account/\${to}\`) ?? 0) + amount);
      store.put('deposited', (store.get('deposited') ?? 0) + amount);
    },
    transfer(store, { from, to, amount }: { from: string; to: string; amount: number }) {
      const balance = (account: string): number => store.get(\`account/\${account}\`) ?? 0;
      if (balance(from) < amount) throw new Error(\`\${from} has only \${balance(from)}\`);
      // To plant a bug, read both balances before you write either.
      store.put(\`account/\${from}\`, balance(from) - amount);
      store.put(\`account/\${to}\`, balance(to) + amount);
    },
  },
  queries: {
    balance: (store, account: string): number => store.get(\`account/\${account}\`) ?? 0,
  },
  invariants: {
    moneyIsConserved(store) {
      const sum = store.list('account/').reduce((total, { value }) => total + value, 0);
      return sum === (store.get('deposited') ?? 0);
    },
  },
});
`;

const scenario = `\
import * as fc from 'fast-check';
import { machineScenario } from 'stormglass/fast-check';
import ledger from './ledger.mjs';

const account = fc.constantFrom('ada', 'bob', 'cy', 'dee');
const amount = fc.integer({ min: 1, max: 1_000 });

export default machineScenario(ledger, {
  deposit: fc.record({ to: account, amount }),
  transfer: fc.record({ from: account, to: account, amount }),
  balance: account,
});
`;

const test = `\
import { expectHolds } from 'stormglass';
import { test } from 'vitest';
import ledger from './ledger.scenario.js';

// One minute, because Vitest's default limit of five seconds may be too short on a busy machine.
test('the ledger keeps its money under faults', async () => {
  await expectHolds(ledger, { seeds: 50 });
}, 60_000);
`;

export const machine: Example = {
  files: [
    // `serve` lets Node import it, and with this ending Node takes it for an ES module in any project.
    { path: 'ledger.mts', about: 'a state machine: replace it with your own', text: ledger },
    { path: 'ledger.scenario.ts', about: 'a scenario: the arguments to try', text: scenario },
    { path: 'ledger.test.ts', about: 'runs that scenario as a Vitest test', text: test },
  ],
  packages: ['fast-check'],
  scenario: 'ledger.scenario.ts',
  next: [
    'The example passes. A comment in ledger.mts shows where to plant a bug.',
    'node_modules/stormglass/docs/core/machine.md shows how to run it on real replicas.',
  ],
};
