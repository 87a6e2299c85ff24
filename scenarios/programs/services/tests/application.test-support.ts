/** Runs a seed for the tests of set-ups, readiness, logins and generated calls. */
import type { SeedResult } from '../../../engine/run/run-contract.ts';
import type { Scenario } from '../../../backends/index.ts';
import { inMacrotask, runSeed } from '../../../backends/index.ts';

export const reliableNetwork = { lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 };

interface EndedCall {
  readonly name: string;
  readonly outcome: string;
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- each test knows what its client returns
  readonly value: any;
}

export type Ran = Awaited<ReturnType<typeof ranOf>>;

export async function ranOf(world: Scenario, seed = 1) {
  const names = new Map<number, string>();
  const calls: EndedCall[] = [];
  const result: SeedResult = await inMacrotask(() =>
    runSeed(world, seed, {
      withTimeline: false,
      listener: {
        invoked: ({ id, op }) => names.set(id, (op as { f: string }).f),
        completed: ({ id, outcome, value }) => calls.push({ name: names.get(id)!, outcome, value }),
      },
    }),
  );
  return { ...result, calls, messages: result.findings.map(({ message }) => message) };
}
