import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { property } from '../../properties/fold.ts';
import { crashes } from '../../sim/faults/nemesis/crashes.ts';
import { mix, raftSafety, replica } from '../index.ts';
import { plant } from '../bugs/bug.ts';
import { voteNotPersisted } from '../bugs/elections.ts';
import { scenario } from '../engine/author/define.ts';
import { holds, planArbitrary, sizeOf } from './fast-check.ts';
import { catalogued } from '../bugs/catch.ts';

const crashDuringFsync = catalogued('crash-during-fsync');

/** What fast-check knows after its runs, also if the property has failed. */
async function detailsOf<Ts>(law: fc.Property<Ts>, trial: { seed: number; numRuns?: number }) {
  let details: fc.RunDetails<Ts> | undefined;
  const plugins = [() => ({ onAllRunsComplete: (all: fc.RunDetails<Ts>) => void (details = all) })];
  await fc.assert(law, { ...trial, plugins }).catch(() => {});
  return details!;
}

describe('plans as arbitrary values', () => {
  test('a run in which nobody is answered does not count', async () => {
    const silent = scenario({
      name: 'test/silent',
      nodes: 1,
      clients: 1,
      durationMs: 2_000,
      process: {
        name: 'silent',
        process: () => ({ receive() {}, wake() {} }),
        client: () => ({ invoke() {}, receive() {}, wake() {} }),
      },
      workload: { draw: () => ({ mode: 'closed', operations: [{ waitUs: 5_000, op: { f: 'read' } }] }) },
      properties: [],
    });
    const [run] = await fc.sample(planArbitrary(silent), { numRuns: 1 });
    expect(() => holds(silent, run!)).toThrow(fc.PreconditionFailure);
  });

  test('the same seed of fast-check draws the same plans', async () => {
    const draw = (): Promise<unknown> => fc.sample(planArbitrary(crashDuringFsync), { seed: 7, numRuns: 3 });
    expect(await draw()).toEqual(await draw());
  });

  test('a failing plan is shrunk to a small one that still fails, and told in a line', async () => {
    const elections = scenario({
      name: 'test/elections',
      nodes: 3,
      clients: 2,
      durationMs: 5_000,
      process: replica(),
      workload: mix({ put: 5, get: 3 }, { mode: 'closed', thinkMs: 200 }),
      faults: [crashes({ everyMs: [200, 600], downMs: [20, 200], aimedAtVote: 0.9 })],
      properties: raftSafety,
    });
    const planted = plant(elections, voteNotPersisted);
    const details = await detailsOf(
      fc.property(planArbitrary(planted), (run) => holds(planted, run)),
      { seed: 1, numRuns: 20 },
    );
    expect(details.failed).toBe(true);
    const [run] = details.counterexample!;
    const { episodes, operations } = sizeOf(run.plan);
    const first = sizeOf(planted.plan(run.seed));
    expect(details.numShrinks).toBeGreaterThan(3);
    expect(episodes).toBeLessThan(first.episodes / 2);
    expect(operations).toBeLessThan(first.operations / 2);
    expect(() => holds(planted, run)).toThrow(/^(vote-once|election-safety|monotonic): /);
    expect(fc.stringify(run)).toMatch(/^test\/elections, seed \d+: \d servers, .* of virtual time$/);
  });

  test('a failing plan keeps the hosts that its scenario declares, and the property that it violates', async () => {
    const pair = scenario({
      name: 'test/pair',
      nodes: [2, 4],
      durationMs: 5_000,
      process: () => ({ receive() {}, wake() {} }),
      faults: [crashes()],
      properties: [
        property('no-crash', {
          start: () => 0,
          on: { crashed: (_state, _o, fail) => fail('a server crashed') },
        }),
        property('some-crash', {
          scope: 'world',
          start: () => 0,
          on: { crashed: (count) => count + 1 },
          end: (count, fail) => void (count === 0 && fail('no server crashed')),
        }),
      ],
    });
    const details = await detailsOf(
      fc.property(planArbitrary(pair), (run) => holds(pair, run)),
      { seed: 1 },
    );
    const [run] = details.counterexample!;
    expect(sizeOf(run.plan)).toMatchObject({ servers: 2, episodes: 1 });
    expect(() => holds(pair, run)).toThrow('no-crash: a server crashed');
  });
});
