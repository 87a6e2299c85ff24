import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { installPackage, runCommand } from '../tests/installed-package.test-support.ts';

const ledger = (broken: readonly string[]): string => `import * as fc from 'fast-check';
  import { machineScenario } from 'stormglass/fast-check';
  import { stateMachine } from 'stormglass/host';
  const command = (name) => (store) => store.put(${JSON.stringify(broken)}.includes(name) ? 'total' : name, 1);
  const ledger = stateMachine({
    name: 'ledger',
    commands: { round: command('round'), refund: command('refund') },
    invariants: { totalIsZero: (store) => (store.get('total') ?? 0) === 0 },
  });
  export default machineScenario(ledger, { round: fc.constant(null), refund: fc.constant(null) });`;

test('a known finding in one command of a machine does not cover another command', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-machine-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  installPackage(folder, 'fast-check');
  const run = (...broken: string[]) => {
    writeFileSync(join(folder, 'm.mjs'), ledger(broken));
    return runCommand(folder, 'run --scenario m.mjs --seeds 6 --workers 1 --no-shrink'.split(' '));
  };
  await run('round');
  await runCommand(folder, ['accept']);
  expect((await run('round')).code).toBe(0);
  for (const broken of [['refund'], ['round', 'refund']])
    expect(await run(...broken)).toMatchObject({
      code: 1,
      out: expect.stringContaining('refund(null) has broken'),
    });
});
