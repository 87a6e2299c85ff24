/** Counts the fault tests that a run has made. Each is a *pair* of a step, such as `COMMIT`, and a fault. */
import assert from 'node:assert';
import type { Count, Counter } from '../../../properties/counters.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';
import { isEpisodeOf, nameOfPair } from './pairs.ts';
import { RECOVERY, type Recovery } from './recoveries.ts';
import type { Sweep } from './sweep.ts';

/** The names of all pairs. */
export function namesOfPairs({ pairs, recoveries }: Sweep): readonly string[] {
  return [...pairs.map(nameOfPair), ...recoveries.map(nameOfRecovery)];
}

/** @param sweep undefined if the plan comes from a repro */
export function pairCounter(
  sweep: Sweep | undefined,
  { world: { episodes } }: ScenarioPlan,
  count: Count,
): Counter {
  const { pairs = [], recoveries = [] } = sweep ?? {};
  const ofRecoveries = recoveries.map(nameOfRecovery);
  return {
    on: {
      faultStarted({ episode: id }) {
        const episode = episodes.find((one) => one.id === id);
        assert(episode !== undefined, 'only an episode of the plan starts');
        const pair = pairs.find((one) => isEpisodeOf(one, episode));
        const name = ofRecoveries[Number(episode.args[RECOVERY])] ?? (pair && nameOfPair(pair));
        if (name !== undefined) count('pairs', name, 1);
      },
    },
  };
}

/** The same step of a recovery may follow many first faults. It counts once. */
export function nameOfRecovery({ first, second }: Recovery): string {
  return `${nameOfPair(second)}, in a ${first === second ? 'retry' : 'recovery'}`;
}
