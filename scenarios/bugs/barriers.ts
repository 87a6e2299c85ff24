/** Mistakes with barriers: when a generation trips or breaks, and for which participants. */
import { barrierRule, type PlantedBug } from './bug.ts';

/** A late arrival counts for the generation that has begun since. */
export const barrierGenerationIgnored: PlantedBug = {
  id: 'barrier-generation-ignored',
  mistake: 'An arrival for an earlier generation (round) of a barrier is counted for the current one.',
  source: 'asyncband#220',
  breaks: ['barrier-not-early', 'linearizable-barrier'],
  scenarios: ['barrier-resets', 'barriers-under-crashes'],
  parts: barrierRule({ arrivalIsFor: (_named, current) => current }),
};

/** A participant that gives up waiting and arrives again is counted in place of one that has not arrived. */
export const barrierDoubleArrival: PlantedBug = {
  id: 'barrier-double-arrival',
  mistake: 'A participant that arrives at a barrier a second time is counted twice.',
  source: 'java.util.concurrent.CyclicBarrier counts calls, not participants',
  breaks: ['barrier-not-early', 'linearizable-barrier'],
  scenarios: ['barriers-under-crashes', 'barrier-churn', 'barrier-resets'],
  parts: barrierRule({ counts: () => true }),
};

/** Participants that have arrived wait for one that has left. */
export const barrierDeregisterNotRechecked: PlantedBug = {
  id: 'barrier-deregister-not-rechecked',
  mistake:
    'When a participant leaves a barrier, the barrier does not check whether the remaining ones have all arrived.',
  source: 'java.util.concurrent.Phaser.arriveAndDeregister does',
  breaks: ['barrier-not-late', 'progress', 'linearizable-barrier'],
  scenarios: ['barrier-churn', 'barriers-under-crashes'],
  parts: barrierRule({ rechecksAfterLeaving: () => false }),
};

/**
 * The deadline of a generation runs on after its trip. Participants that ask later are told that it was
 * broken.
 */
export const barrierTimeoutRacesTrip: PlantedBug = {
  id: 'barrier-timeout-races-trip',
  mistake: 'A generation (round) of a barrier times out although its participants were already released.',
  source: 'CURATOR-318',
  breaks: ['barrier-one-outcome', 'linearizable-barrier'],
  scenarios: ['barrier-deadline', 'barriers-under-crashes'],
  parts: barrierRule({
    tripDisarms: () => false,
    timeoutHolds: (armed, version) => armed.version === version,
  }),
};

/** Participants of the child go on while those of the parent still wait. */
export const cascadeChildFirst: PlantedBug = {
  id: 'cascade-child-first',
  mistake: 'A child barrier releases its participants before its parent barrier does.',
  source: 'the order of java.util.concurrent.Phaser trees',
  breaks: ['cascade-order', 'linearizable-barrier'],
  scenarios: ['barriers-under-crashes', 'barrier-churn', 'barrier-resets'],
  parts: barrierRule({ mayFollow: () => true }),
};

/**
 * The leader proposes the timeout of one generation. Entries before it end that generation and start the next
 * one, which the timeout then breaks long before its time.
 */
export const barrierObeysOldTimeout: PlantedBug = {
  id: 'barrier-obeys-old-timeout',
  mistake: 'The timeout of an earlier generation (round) of a barrier ends the current one.',
  source: 'a mechanical mutant of Stormglass, which no campaign caught',
  breaks: ['barrier-not-early'],
  scenarios: ['pipelined-requests'],
  parts: barrierRule({ timeoutHolds: () => true }),
};

/** A barrier that needs three halves of its participants never trips. */
export const barrierRatioUnchecked: PlantedBug = {
  id: 'barrier-ratio-unchecked',
  mistake: 'A barrier can be created that waits for more than 100 % of its participants.',
  source: 'a mechanical mutant of Stormglass',
  breaks: ['limits-exact'],
  scenarios: ['any-barrier-request'],
  parts: barrierRule({ ratioIsAllowed: () => true }),
};

/** Between the two steps the barrier has one participant less, so it trips without the one that restarts. */
export const barrierTakeOverInTwoSteps: PlantedBug = {
  id: 'barrier-take-over-in-two-steps',
  mistake:
    'A participant that is taken over first leaves its barrier, which may trip or break, and then joins again.',
  source: 'what a program gets from Phaser.arriveAndDeregister and then register, in java.util.concurrent',
  breaks: ['linearizable-barrier'],
  scenarios: ['barrier-take-overs'],
  parts: barrierRule({ takesOverInOneStep: () => false }),
};

/** Their clients are told to wait until they give up, and a history accepts that unknown outcome. */
export const barrierTimeoutDropsWaiters: PlantedBug = {
  id: 'barrier-timeout-drops-waiters',
  mistake:
    'A generation (round) of a barrier that times out drops its waiting participants without an answer.',
  source: 'curator#753',
  breaks: ['waits-end'],
  scenarios: ['barrier-deadline', 'barriers-under-crashes'],
  parts: barrierRule({ timeoutIsTold: () => false }),
};
