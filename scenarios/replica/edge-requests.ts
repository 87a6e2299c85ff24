/**
 * Requests at the edges of what a replica still accepts. Small limits make a table full within a few
 * requests, so the usual load of a scenario crosses the edge again and again.
 */
import type { GroupLimits } from '../../core/machine/settings/operations.ts';
import { limitRanges } from '../../core/machine/settings/settings.ts';
import { oneOf } from '../../sim/random/distributions.ts';
import { LAST_CREATION } from '../engine/author/last-read.ts';
import type { PlannedOperation, Range, Workload } from '../engine/author/scenario.ts';
import { drawRange } from '../engine/author/workload.ts';
import { edges, planned, type Requests } from './request-workloads.ts';

/**
 * Adds requests to a workload every few seconds. The first client sends the first kind, the second client the
 * second, and so on. Each does so in half of the seeds, because a full table keeps other things from
 * happening.
 */
export function withEdges(workload: Workload, ...kinds: readonly Requests[]): Workload {
  return {
    ...workload,
    draw(context) {
      const { client, random } = context;
      const plan = workload.draw(context);
      const draw = kinds[client];
      if (draw === undefined || random.below(2) === 0) return plan;
      const operations: PlannedOperation[] = [];
      let leftUs = oneOf([0, random.below(2_000_000)], random);
      for (const operation of plan.operations) {
        if (leftUs <= 0) {
          operations.push(...planned(draw(random, client), 0));
          leftUs = random.between(500_000, 4_000_000);
        }
        operations.push(operation);
        leftUs -= operation.waitUs;
      }
      return { ...plan, operations };
    },
  };
}

/**
 * Sets one of these limits, often below what the group holds. At times it also names another limit, at or
 * beyond the end of its range. A request that is refused must change neither.
 */
export function smallLimits(ranges: { readonly [Name in keyof GroupLimits]?: Range }): Requests {
  return (random) => {
    const [name, range] = oneOf(Object.entries(ranges), random);
    const [other, [min, max]] = oneOf(Object.entries(limitRanges), random);
    const odd = random.below(3) === 0 ? { [other]: oneOf(edges(min, max), random) } : {};
    return [{ f: 'setLimits', [name]: drawRange(range, random), ...odd }];
  };
}

/** The longest key and value, and those of one byte more, in characters of one to four bytes. */
export const longestTexts: Requests = (random) => {
  const [character, width] = oneOf(
    [
      ['x', 1],
      ['é', 2],
      ['€', 3],
      ['\u{1f600}', 4],
    ] as const,
    random,
  );
  const textOf = (bytes: number): string =>
    character.repeat(Math.floor(bytes / width)) + 'x'.repeat(bytes % width);
  const valueBytes = random.between(1_024, 1_026);
  const f = oneOf(['put', 'putEphemeral'], random);
  const writes = [0, 1].flatMap((more) => [
    { f, key: 'a', value: textOf(valueBytes + more) },
    { f, key: textOf(256 + more), value: valueBytes },
  ]);
  return [{ f: 'setLimits', valueBytes }, 50_000, ...writes, 200_000, { f: 'delete', key: textOf(256) }];
};

/** Watches that close in on the oldest position that the replicas still have. Ten cover 1,024 entries. */
export const oldestWatches: Requests = () =>
  Array.from({ length: 10 }, (_, step) => [
    40_000,
    { f: 'watch', subject: { prefix: '' }, after: step === 0 ? 'new-search' : 'search', waitUs: 200_000 },
  ]).flat();

/**
 * Trips a barrier of its own until it forgets outcomes, and asks for the generations around the oldest one
 * that it remembers. At times the barrier has a child that stays behind, which must stop it just before.
 */
export const oldestGenerations: Requests = (random) => {
  const of = (barrier: string): object => ({ barrier, creation: LAST_CREATION });
  const enter = (barrier: string, parent: string): object[] => [
    { f: 'createBarrier', barrier, parent },
    { f: 'register', ...of(barrier), participant: 'p' },
  ];
  const arrive = (generation: number): object => ({
    f: 'arrive',
    ...of('old'),
    participant: 'p',
    generation,
  });
  const trips = random.between(17, 19);
  return [
    ...enter('old', ''),
    ...(random.below(3) === 0 ? enter('behind', 'old') : []),
    ...Array.from({ length: trips }, (_, at) => arrive(at + 1)),
    // Meanwhile the outcomes may pass through a snapshot.
    random.below(1_500_000),
    ...[14, 15, 16].map((ago) => arrive(trips - ago)),
    ...['behind', 'old'].map((barrier) => ({ f: 'destroyBarrier', ...of(barrier) })),
  ];
};
