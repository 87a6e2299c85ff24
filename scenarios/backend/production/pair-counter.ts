/** Counts the pairs of a step and a fault that a run has tried, and lists those that it has not. */
import type { Count, Counter } from '../../../properties/counters.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';
import { isEpisodeOf, nameOf } from './pairs.ts';
import { RECOVERY, type Recovery } from './recoveries.ts';
import type { SystemFacts } from './system-facts.ts';

/** @param facts undefined if the plan comes from a repro */
export function pairCounter(
  facts: SystemFacts | undefined,
  { world: { episodes } }: ScenarioPlan,
  count: Count,
): Counter {
  const { pairs = [], recoveries = [], unswept = [] } = facts ?? {};
  const ofRecoveries = recoveries.map(nameOfRecovery);
  for (const name of unswept) count('unswept', name, 0);
  for (const name of [...pairs.map(nameOf), ...ofRecoveries]) count('pairs', name, 0);
  return {
    on: {
      faultStarted({ episode: id }) {
        const episode = episodes.find((one) => one.id === id)!;
        const pair = pairs.find((one) => isEpisodeOf(one, episode));
        const name = ofRecoveries[Number(episode.args[RECOVERY])] ?? (pair && nameOf(pair));
        if (name !== undefined) count('pairs', name, 1);
      },
    },
  };
}

/** The same step of a recovery may follow many first faults. It counts once. */
function nameOfRecovery({ first, second }: Recovery): string {
  return `${nameOf(second)}, in a ${first === second ? 'retry' : 'recovery'}`;
}
