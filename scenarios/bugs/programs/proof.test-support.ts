/** Runs a planted bug of the client until the checker of its row reports it. */
import { expect, test } from 'vitest';
import { inMacrotask } from '../../engine/run/macrotask.ts';
import { clientScenario } from '../../programs/public-client/scenarios.ts';
import { catchIn, violationsIn } from '../catch.ts';
import { ofClient } from './known-seeds.ts';
import { plantInClients } from './planted-scenario.ts';

/** A change of the core may move a violation to a later seed. */
const seedsMax = 30;

/** For each commit: one bug in each scenario. */
export const sampled = ofClient.filter(([, bug]) =>
  ['session-loss-untold', 'disconnected-by-one-replica'].includes(bug),
);

const passing = new Set<string>();

/** Declares a test for each row. */
export function testClientBugs(rows: readonly (typeof ofClient)[number][]): void {
  test.each(rows)('%s reports %s', async (checker, bug, name, first) => {
    const caught = await inMacrotask(() =>
      catchIn([plantInClients(name, bug)], { breaks: [checker] }, { first, seedsMax }),
    );
    expect(caught).not.toBeNull();
    const { seed } = caught!;
    // Many bugs show in the same seed.
    if (passing.has(`${name} ${seed}`)) return;
    expect(
      await inMacrotask(() => violationsIn([clientScenario(name)], { first: seed, seedsMax: 1 })),
    ).toEqual([]);
    passing.add(`${name} ${seed}`);
  });
}
