/** Stages a broken lock: a third program releases it while the first holds it, and the second then gets it. */
import { join } from 'node:path';
import { timelineSentence } from '../../../reports/timeline/step.ts';
import {
  inMacrotask,
  lockProperties,
  runSeed,
  scenario,
  services,
} from '../../../scenarios/backends/index.ts';
import { projectWith } from './project.test-support.ts';

type Services = Parameters<typeof services>[0];

/** So many writes to other data surround the release that a timeline has no room for all of them. */
const program = `
  import { setTimeout as sleep } from 'node:timers/promises';
  import { lock } from 'stormglass/notes';
  const { ROLE } = process.env;
  await sleep({ first: 100, third: 300, second: 3_000 }[ROLE]);
  if (ROLE === 'third') {
    await meddle();
    for (let n = 1; n <= 30; n += 1) console.log('wrote', 'x'.repeat(n), await writeOther('x'.repeat(n)) && '');
  } else {
    await acquire(ROLE);
    lock.acquired('orders', { ttlMs: 60_000 });
    await sleep(4_000);
    lock.releasing('orders');
  }
  await sleep(60_000);`;

/**
 * @param client code that defines `acquire(owner)`, `meddle()` and `writeOther(name)`
 * @returns the sentences of the timeline
 */
export async function timelineOfLock(
  store: (schemaFile: string) => Services[string],
  client: string,
  schema = '',
): Promise<readonly string[]> {
  const from = projectWith({ 'worker.mjs': client + program, 'schema.sql': schema });
  const workers = ['first', 'second', 'third'].map((ROLE) => [ROLE, { run: './worker.mjs', env: { ROLE } }]);
  const all = { store: store(join(from, 'schema.sql')), ...(Object.fromEntries(workers) as Services) };
  const staged = scenario({
    name: 'lock',
    durationMs: 6_000,
    process: services(all, { from }),
    faults: [],
    properties: lockProperties,
  });
  const { timeline = [] } = await inMacrotask(() => runSeed(staged, 1));
  return timeline.map((step) => timelineSentence(step, staged.plan(1).world));
}
