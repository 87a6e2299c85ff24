import type { Envelope, KnownObservation, ObservationOf } from '../../../core/observe.ts';
import type { WorldStats } from '../../../sim/world-spec.ts';

/** Something that a campaign should have seen; `watch` counts it. */
export interface CoverageGoal {
  readonly name: string;
  readonly sentence: string;
  /** Watch all groups of a run together. Default: each group separately, and the hits are added. */
  readonly acrossGroups?: boolean;
  /**
   * @param stats counters of the world at the current observation. Call it only in handlers, because the
   *   world does not exist earlier
   */
  watch(
    hit: () => void,
    stats: () => WorldStats,
  ): {
    readonly on: { readonly [kind: string]: (observation: never, envelope: Envelope) => void };
  };
}

export type On = {
  readonly [K in KnownObservation['kind']]?: (observation: ObservationOf<K>, envelope: Envelope) => void;
};

/** Makes a coverage goal whose handlers call `hit`. */
export function coverageGoal(
  name: string,
  sentence: string,
  watch: (hit: () => void, stats: () => WorldStats) => On,
): CoverageGoal {
  return {
    name,
    sentence,
    watch: (hit, stats) => ({
      on: watch(hit, stats) as { readonly [kind: string]: (observation: never, envelope: Envelope) => void },
    }),
  };
}

/**
 * A coverage goal that one observation shows: any of this kind, or one that passes the test or has this
 * field.
 */
export function seen<K extends KnownObservation['kind']>(
  name: string,
  sentence: string,
  kind: K,
  test?: Partial<ObservationOf<K>> | ((observation: ObservationOf<K>) => boolean),
): CoverageGoal {
  const passes = typeof test === 'object' ? hasField(test) : test;
  return coverageGoal(name, sentence, (hit) => {
    if (passes === undefined) return { [kind]: hit };
    const tested = (observation: ObservationOf<K>): void => {
      if (passes(observation)) hit();
    };
    return { [kind]: tested };
  });
}

function hasField<O extends object>(field: Partial<O>): (observation: O) => boolean {
  const [[name, value]] = Object.entries(field) as [[keyof O, unknown]];
  return (observation) => observation[name] === value;
}

/** Handlers that update a tracker of `properties/run/`. */
export function follow<K extends KnownObservation['kind']>(
  tracker: { observe(observation: ObservationOf<K>, envelope: Envelope): void },
  kinds: readonly K[],
): On {
  const observe = (observation: ObservationOf<K>, envelope: Envelope): void =>
    tracker.observe(observation, envelope);
  return Object.fromEntries(kinds.map((kind) => [kind, observe]));
}
