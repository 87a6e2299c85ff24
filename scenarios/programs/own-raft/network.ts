/** The network of `raftScenario()`. Its times are multiples of the election timeout. */
import type { ScenarioSpec } from '../../engine/author/scenario.ts';
import type { RaftOptions } from './options.ts';

/**
 * Slow messages make rare moments longer, so that faults hit them. Nothing is duplicated, because a client's
 * request over UDP would then be applied twice, which Raft alone does not prevent.
 */
export function networkFor({ electionMs }: RaftOptions): NonNullable<ScenarioSpec['network']> {
  const us = (timeouts: number): number => Math.max(500, Math.round(timeouts * electionMs * 1_000));
  return {
    delay: { minUs: 500, maxUs: us(1 / 15), tailPpm: 40_000, tailMaxUs: us(2) },
    lossPpm: 5_000,
    duplicationPpm: 0,
  };
}
