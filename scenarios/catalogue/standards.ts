/** Shared by the scenarios of the catalogue: properties, phases of healing, and defaults. */
import { builtInMerges, defaultConflicts } from '../../core/machine/siblings/strategies.ts';
import { linearizable } from '../../properties/history/linearizability/linearizable.ts';
import { anyRegister } from '../../properties/history/linearizability/models/any-register.ts';
import { barrierWithSessionsOf } from '../../properties/history/linearizability/models/barriers/barrier.ts';
import { lockWithSessionsOf } from '../../properties/history/linearizability/models/locks/lock.ts';
import { siblings } from '../../properties/history/linearizability/models/siblings.ts';
import { progress } from '../../properties/liveness/progress.ts';
import type { Property } from '../../properties/property.ts';
import { causality } from '../../properties/keys/causality.ts';
import { deadlineNotLate } from '../../properties/sessions/deadline-not-late.ts';
import { limitsExact } from '../../properties/limits/limits-exact.ts';
import { mergeLaws } from '../../properties/keys/merge-laws.ts';
import { barrierProperties, lockProperties, raftSafety } from '../../properties/built-in.ts';
import { scenario } from '../engine/author/define.ts';
import type { Scenario, ScenarioSpec } from '../engine/author/scenario.ts';
import { replica } from '../replica/replica-system.ts';

/** The safety properties of a replicated register. */
export const safety: readonly Property[] = [...raftSafety, linearizable('register')];

/** The same, and operations finish once a quorum is healed, and once all servers are. */
export const safetyAndProgress: readonly Property[] = [...safety, progress];

/**
 * The safety properties of locks and the data that they guard.
 * @param sessionTtlUs how long sessions live
 */
export function lockSafetyWithSessionsOf(sessionTtlUs: number): readonly Property[] {
  return [
    ...safety,
    linearizable(lockWithSessionsOf(sessionTtlUs)),
    ...lockProperties,
    limitsExact,
    deadlineNotLate,
    progress,
  ];
}

export const lockSafety = lockSafetyWithSessionsOf(30_000_000);

/**
 * The safety properties of barriers.
 * @param sessionTtlUs how long sessions live
 */
export function barrierSafetyWithSessionsOf(sessionTtlUs: number): readonly Property[] {
  return [
    ...safety,
    linearizable(barrierWithSessionsOf(sessionTtlUs)),
    ...barrierProperties,
    limitsExact,
    deadlineNotLate,
    progress,
  ];
}

export const barrierSafety = barrierSafetyWithSessionsOf(30_000_000);

/** The default conflict strategies, as the model needs them. */
const usualStrategies = defaultConflicts.strategies.map(({ prefix, strategy, merge }) =>
  merge === undefined ? { prefix, strategy } : { prefix, strategy, merge: builtInMerges[merge]! },
);

/** The safety properties of locks that guard both kinds of register. */
export const guardedDataSafety: readonly Property[] = [
  ...lockSafety.filter(({ id }) => id !== 'linearizable-register'),
  linearizable(anyRegister(usualStrategies)),
  causality,
  mergeLaws(builtInMerges),
];

/** For locks, barriers and both kinds of register together. */
export const coordinationSafety: readonly Property[] = [
  ...raftSafety,
  linearizable(anyRegister(usualStrategies)),
  linearizable('lock'),
  linearizable('barrier'),
  ...lockProperties,
  ...barrierProperties,
  causality,
  mergeLaws(builtInMerges),
  limitsExact,
  deadlineNotLate,
];

/** For registers that keep concurrent values, under the default conflict strategies. */
export const siblingSafety: readonly Property[] = [
  ...raftSafety,
  causality,
  mergeLaws(builtInMerges),
  linearizable(siblings(usualStrategies)),
  limitsExact,
  progress,
];

/** Each phase is long enough to check an operation that a client would give up on after 5 s. */
export const healing = {
  progressBoundMs: 5_000,
  healMs: { quorum: 6_000, all: 6_000 },
} as const;

/** All hosts are healed at once, and members have less time than clients. */
export const shortHealing = { progressBoundMs: 2_000, healMs: { quorum: 0, all: 6_000 } } as const;

/**
 * A scenario of the package's own replica. What it leaves out is the usual: three to five servers, two to
 * four clients, phases of healing, safety and progress of a register.
 */
export function replicated(own: Partial<ScenarioSpec> & Pick<ScenarioSpec, 'name' | 'durationMs'>): Scenario {
  return scenario({
    nodes: [3, 5],
    clients: [2, 4],
    ...healing,
    process: replica(),
    properties: safetyAndProgress,
    ...own,
  });
}
