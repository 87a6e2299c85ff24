/**
 * The *scenes* for testing a user's barrier. A scene is a fixed sequence of calls, during which one fault
 * hits one participant, the *victim*. It is a generator that yields what it waits for (`stage.ts`).
 *
 * If the victim arrives first or last, the others arrive before the fault ends, which shows a lost wake-up or
 * a lost arrival. If it arrives in the middle, one of them stays away until the fault is over, which shows an
 * arrival that counts twice. A second round follows, in which the victim is late. Times are in units of two
 * seconds.
 */
import { VICTIM } from '../../../../properties/programs/card/run-facts.ts';
import { durationUsOf, recoversWithinUs } from './script.ts';
import {
  allOver,
  HEAD_START_US,
  isHit,
  leases,
  untilTime,
  type Part,
  type Playing,
  type Stage,
} from './stage.ts';

/**
 * The time between two arrivals. With a round number, participants that poll would do so at the same
 * instants, and race without any fault.
 */
const APART = 0.037;
/** How long the others wait for a late participant. A library that polls has looked several times by then. */
const LATE = 0.6;

export function* playBarrier(stage: Stage): Playing {
  if (stage.script.scene.name === 'outage') return yield* outage(stage);
  const others = othersOf(stage);
  const { name } = stage.script.scene;
  const earlier = others.slice(
    0,
    name === 'last' ? others.length : name === 'first' ? 0 : others.length >> 1,
  );
  const haveEnded: (() => boolean)[] = [];
  for (const worker of earlier) {
    haveEnded.push(stage.beside(twoRounds(stage, worker)));
    yield { forUs: leases(stage, APART) };
  }
  stage.watched = name === 'last' ? 'takes' : 'waits';
  haveEnded.push(stage.beside(beVictim(stage)));
  yield { until: () => isHit(stage), forUs: leases(stage, LATE) };
  for (const worker of others.slice(earlier.length)) {
    yield { forUs: HEAD_START_US };
    if (worker === others.at(-1)) yield* beLast(stage);
    if (!hasFailed(stage)) haveEnded.push(stage.beside(twoRounds(stage, worker)));
  }
  yield { until: () => haveEnded.every((hasEnded) => hasEnded()) };
  if (!hasFailed(stage)) return;
  // After a failed call, the harness goes on with a new name.
  yield* round(stage);
  yield* round(stage);
}

function othersOf({ setting }: Stage): readonly number[] {
  return [...setting.workerHosts.keys()].filter((worker) => worker !== VICTIM);
}

function hasFailed({ parts }: Stage): boolean {
  return parts.some((part) => part.hasFailed);
}

/** Prepares the arrival that completes the first round. In the scene `middle`, it waits out the fault. */
function* beLast(stage: Stage): Playing {
  const { scene, fault } = stage.script;
  if (scene.name === 'middle' && fault !== undefined && isHit(stage)) {
    // TCP may need as long again to send what was lost.
    const calmUs = stage.hitUs + 2 * durationUsOf(scene, fault, stage.setting);
    yield untilTime(stage, calmUs + leases(stage, LATE));
  }
  stage.victimIsDue();
  stage.watched = 'takes-over';
}

/** A participant that comes back at once overtakes those that are still being released. */
function* twoRounds(stage: Stage, worker: number): Playing {
  yield allOver([stage.ask(worker)]);
  if (!hasFailed(stage)) yield allOver([stage.ask(worker)]);
}

function* beVictim(stage: Stage): Playing {
  yield allOver([stage.ask(VICTIM)]);
  const othersAreBack = (): boolean => stage.parts.length > 2 * othersOf(stage).length;
  yield { until: () => othersAreBack() || hasFailed(stage) };
  yield { forUs: leases(stage, LATE) };
  stage.watched = null;
  if (!hasFailed(stage)) yield allOver([stage.ask(VICTIM)]);
}

/** @returns whether all have passed */
function* round(stage: Stage): Playing<boolean> {
  const parts: Part[] = [];
  const isBroken = (): boolean => parts.some((part) => part.hasFailed);
  // One by one, or a race between them would be blamed on the script's fault.
  for (const worker of othersOf(stage)) {
    if (!isBroken()) parts.push(stage.ask(worker));
    yield { forUs: leases(stage, APART) };
  }
  yield { until: isBroken, forUs: leases(stage, LATE) };
  if (!isBroken()) parts.push(stage.ask(VICTIM));
  yield allOver(parts);
  return !isBroken();
}

/** The scene in which a minority of the servers goes away. One round must still end without them. */
function* outage(stage: Stage): Playing {
  yield* round(stage);
  stage.watched = 'takes';
  stage.victimIsDue();
  const state = { hasPassed: false, isOver: false };
  const hasEnded = stage.beside(untilOnePasses(stage, state));
  yield { until: () => state.hasPassed, forUs: recoversWithinUs(stage.setting) };
  if (!state.hasPassed)
    stage.emit({ kind: 'cardStuck', goal: 'minority', waitedUs: stage.nowUs - stage.hitUs });
  state.isOver = true;
  stage.cue(VICTIM, 'cardResumed');
  yield { until: hasEnded };
}

function* untilOnePasses(stage: Stage, state: { hasPassed: boolean; readonly isOver: boolean }): Playing {
  while (!state.hasPassed && !state.isOver) {
    yield { forUs: leases(stage, APART) };
    state.hasPassed = yield* round(stage);
  }
}
