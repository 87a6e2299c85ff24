/** Finds the timers and cron jobs that send requests, and moves the clocks to learn when they tick. */
import { areasIn, namesOfSteps, type Step } from '../../../../properties/backends/atomic/steps.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import type { OwnTimer } from '../../../../sim/faults/steering.ts';
import { showProgress } from '../../../engine/run/phases.ts';
import type { Slots } from '../plan/trial.ts';
import type { Timer } from '../requests/operations.ts';
import type { TrialHarness, Script } from '../world/harness.ts';
import { AFTER_SKIP_US, skip, timersOf } from '../world/programs.ts';
import * as ticks from '../world/ticks.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, PERIODS_MS } from '../world/ticks.ts';

type IsPoll = (step: Step) => boolean;

/** A cron job drops a tick that is so late. */
const LATE_MS = 2_500;
/**
 * A package may wake up at short intervals, and look at the clock. So clocks go to full minutes and hours.
 */
const FULL_TIMES = [
  { everyMs: MINUTE_MS, times: 15 },
  { everyMs: HOUR_MS, times: 24 },
  { everyMs: DAY_MS, times: 31 },
];
/** A loop with shorter rounds would count millions of missed ones in a month. */
const ROUND_MS_FOR_DAYS = 10_000;
const TICK = { quietUs: 100_000, maxUs: 3_000_000 };

/**
 * It adds to both lists at once, because a failure of a program may end the world.
 * @param isPoll whether a step is one by which an idle worker looks for jobs
 * @returns the keys of the loops that it has closed
 */
export function* findTimers(
  harness: TrialHarness,
  found: Timer[],
  untried: string[],
  isPoll: IsPoll,
): Script<readonly string[]> {
  const { hosts } = harness;
  const timers = timersOf(harness);
  const waiting = timers.waiting.filter(({ host }) => hosts.isProgram(host));
  const keys = waiting.map(({ key }) => key);
  timers.close(keys);
  // Short loops come first, while they have missed few rounds.
  const distinct = firstOfEach(waiting, ({ host, key }) => `${hosts.roleOf(host).service} ${key}`).sort(
    (a, b) => Number(b.hasOwnLine) - Number(a.hasOwnLine),
  );
  const loops = harness.leftOut.take('timers', 'the programs', distinct).toSorted((a, b) => a.ms - b.ms);
  function* tried(loop: OwnTimer, waits: Iterable<number>): Script<boolean> {
    const timer = yield* learn(harness, loop, waits, isPoll);
    if (typeof timer === 'object') found.push(timer);
    const goesOn = timers.latest(loop.host, loop.key) !== loop;
    if (timer === 'irregular' && loop.hasOwnLine && goesOn)
      untried.push(`timer ${loop.lines[0]} ticks at times that atomicCalls() could not predict`);
    return timer !== 'silent';
  }
  const silent: OwnTimer[] = [];
  for (const [i, loop] of loops.entries()) {
    showProgress(`timer ${i + 1} of ${loops.length}`);
    const hasTicked = yield* tried(loop, atDueTimes(harness, loop, loop.repeats ? 1 : 2));
    if (!hasTicked && loop.hasOwnLine && !loop.repeats) silent.push(loop);
  }
  for (const loop of silent) {
    const isWaking = (timers.latest(loop.host, loop.key)?.ms ?? 0) <= MINUTE_MS;
    yield* tried(loop, isWaking ? atFullTimes(harness, loop) : atDueTimes(harness, loop, 31));
  }
  return keys;
}

/** @param waits each gives the time until the loop may tick */
function* learn(
  harness: TrialHarness,
  loop: OwnTimer,
  waits: Iterable<number>,
  isPoll: IsPoll,
): Script<Timer | 'silent' | 'irregular'> {
  for (const ms of waits) {
    yield* skipInAll(harness, ms);
    const atMs = Math.floor((harness.wallMs + 100) / 1_000) * 1_000;
    const steps = yield* stepsOfRound(harness, loop);
    if (steps.length === 0) continue;
    const slots = yield* slotsOf(harness, loop, atMs);
    if (slots === undefined) return 'irregular';
    const { key, lines, hasOwnLine, host } = loop;
    const roundMs = timersOf(harness).latest(host, key)?.ms ?? loop.ms;
    return {
      key,
      slots,
      lines,
      hasOwnLine,
      host,
      periodMs: slots?.everyMs ?? roundMs,
      names: namesOfSteps(steps),
      lookups: areasIn(
        steps.filter(({ isLookup, facts }) => isLookup && facts.action !== 'script'),
        'reads',
      ),
      reads: areasIn(steps, 'reads'),
      writes: areasIn(steps, 'writes'),
      isPoll: !hasOwnLine && steps.slice(0, 1).some(isPoll),
    };
  }
  return 'silent';
}

function* atDueTimes(harness: TrialHarness, { host, key }: OwnTimer, times: number): Iterable<number> {
  for (let i = 0; i < times; i += 1) yield timersOf(harness).leftMs(host, key);
}

function* atFullTimes(harness: TrialHarness, { ms }: OwnTimer): Iterable<number> {
  for (const { everyMs, times } of FULL_TIMES)
    for (let i = 0; i < times && (everyMs < DAY_MS || ms >= ROUND_MS_FOR_DAYS); i += 1)
      yield ticks.nextSlotMs({ atMs: 0, everyMs }, harness.wallMs + 1_000) + 20 - harness.wallMs;
}

function* skipInAll(harness: TrialHarness, ms: number): Script {
  if (ms > 0) yield* skip(harness, ms - AFTER_SKIP_US / 1_000);
}

/** Null: it ticks whenever it runs. Undefined: it has not ticked again. */
function* slotsOf(harness: TrialHarness, loop: OwnTimer, atMs: number): Script<Slots | null | undefined> {
  const { host, key } = loop;
  const timers = timersOf(harness);
  if (loop.repeats) return null;
  yield* skip(harness, timers.leftMs(host, key) + LATE_MS);
  if ((yield* stepsOfRound(harness, loop)).length > 0) {
    yield* skip(harness, timers.leftMs(host, key) + LATE_MS);
    if ((yield* stepsOfRound(harness, loop)).length > 0) return null;
  }
  function* ticksAt(slots: Slots): Script<boolean> {
    yield* ticks.approach(harness, { key, slots }, [host], 0);
    yield* ticks.awaitSlot(harness, { key, slots });
    return (yield* stepsOfRound(harness, loop)).length > 0;
  }
  for (const everyMs of loop.hasOwnLine ? PERIODS_MS : PERIODS_MS.slice(0, 2)) {
    const plain = { atMs, everyMs };
    const armed = { ...plain, needsArming: true };
    const ticksTwice = function* (slots: Slots): Script<boolean> {
      return (yield* ticksAt(slots)) && (yield* ticksAt(slots));
    };
    if (!(yield* ticksTwice(plain)) && !(yield* ticksTwice(armed))) continue;
    // One due time passes unseen.
    yield* skip(harness, everyMs + LATE_MS);
    return (yield* ticksAt(plain)) ? plain : armed;
  }
  return undefined;
}

/** All other timers are held, and polls have just returned. So the steps of its host are its own. */
function* stepsOfRound(harness: TrialHarness, { host, key }: OwnTimer): Script<readonly Step[]> {
  const { nowUs: fromUs } = harness;
  const from = harness.steps.answered.length;
  const isOwn = ({ sender, blocks, takenUs }: Step): boolean =>
    sender === host && !blocks && takenUs > fromUs;
  if (!(yield* ticks.runRound(harness, key, host, isOwn))) return [];
  yield* harness.settle({ ...TICK, isWork: isOwn });
  return harness.steps.answered.slice(from).filter(isOwn);
}
