/** Makes a timer or a cron job, which `timers.ts` holds back, tick at the moment that a race test chooses. */
import { nextRunMs } from '../../../../sim/programs/wire/cron.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import type { Slots, Ticking } from '../plan/trial.ts';
import type { TrialHarness, Script } from './harness.ts';
import { AFTER_SKIP_US, restart, skip, timersOf } from './programs.ts';

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;
export const MONTH_MS = 31 * DAY_MS;
/** A cron job with one of these periods also ticks at each longer one. */
export const PERIODS_MS = [MINUTE_MS, HOUR_MS, DAY_MS, 7 * DAY_MS, MONTH_MS];
/** Packages for cron jobs drop a tick that is a second late. */
const LATE_MS_MAX = 800;
/** The clocks of two hosts differ by a few milliseconds. */
const AFTER_SLOT_MS = 20;
/** A longer wait is skipped. */
const SLEEP_MS_MAX = 30_000;
/** Those packages count the ticks that they have missed, one by one. A restart spares them that. */
const MISSED_MAX = 5_000;
const ARMING_US = 10_000;
const FIRST_STEP_US = 500_000;
/** A scheduled job may pass through two queues, each with a poll. */
export const JOB_START_US = 12_000_000;

export function nextSlotMs({ atMs, everyMs, cron }: Slots, fromMs: number): number {
  if (cron !== undefined) return nextRunMs(cron, fromMs);
  if (everyMs !== MONTH_MS) return atMs + Math.ceil((fromMs - atMs) / everyMs) * everyMs;
  const date = new Date(atMs);
  while (date.getTime() < fromMs) date.setUTCMonth(date.getUTCMonth() + 1);
  return date.getTime();
}

/** Moves the clocks until the data is old enough. No missed tick is made up. */
export function* age(
  harness: TrialHarness,
  { key, slots }: Ticking,
  hosts: readonly number[],
  ageMs: number,
): Script {
  const timers = timersOf(harness);
  const ms = Math.max(0, ageMs - timers.skippedMs);
  const hasMissedMany = (host: number): boolean => {
    const missedMs = timers.missedMs(host, key) + ms;
    const roundMs = Math.max(1_000, timers.latest(host, key)?.ms ?? 0);
    return slots !== null && missedMs > 2 * slots.everyMs && missedMs / roundMs > MISSED_MAX;
  };
  if (hosts.some(hasMissedMany)) yield* restart(harness, hosts, skip(harness, ms));
  else if (ms > 0) yield* skip(harness, ms);
}

/** Afterwards a tick can come on each of these hosts, and that of a cron job in `leadMs`. */
export function* approach(
  harness: TrialHarness,
  { key, slots }: Ticking,
  hosts: readonly number[],
  leadMs: number,
): Script {
  if (slots === null) {
    const leftMs = Math.max(...hosts.map((host) => timersOf(harness).leftMs(host, key)));
    if (leftMs > 0) yield* skip(harness, leftMs);
    return;
  }
  const armingUs = slots.needsArming === true ? (hosts.length + 1) * ARMING_US : 0;
  const fromMs = harness.wallMs + leadMs + (AFTER_SKIP_US + armingUs) / 1_000;
  const slotMs = nextSlotMs(slots, fromMs);
  yield* skip(harness, slotMs - fromMs);
  for (const host of slots.needsArming === true ? hosts : []) {
    timersOf(harness).open(host, key);
    yield* harness.sleep(ARMING_US);
    timersOf(harness).closeAgain();
  }
}

/** Moves the clocks to a time at which a scheduled job is due, by at least one period and by `ms`. */
export function* skipToRun(harness: TrialHarness, slots: Slots, ms: number): Script {
  yield* skip(
    harness,
    nextSlotMs(slots, harness.wallMs + Math.max(ms, slots.everyMs)) + AFTER_SLOT_MS - harness.wallMs,
  );
}

/** Whether a tick can come without a skip of time. */
export function isNear(harness: TrialHarness, { key, slots }: Ticking, host: number): boolean {
  if (slots === null) return timersOf(harness).leftMs(host, key) === 0;
  return nextSlotMs(slots, harness.wallMs - LATE_MS_MAX) - harness.wallMs <= SLEEP_MS_MAX;
}

/** Waits for the time of the tick. It must be near. */
export function* awaitSlot(harness: TrialHarness, { slots }: Ticking): Script {
  const leftMs =
    slots === null ? 0 : nextSlotMs(slots, harness.wallMs - LATE_MS_MAX) + AFTER_SLOT_MS - harness.wallMs;
  if (leftMs > 0) yield* harness.sleep(Math.ceil(leftMs * 1_000));
}

/**
 * Lets the loop run until it has sent a step.
 * @returns whether it has
 */
export function* runRound(
  harness: TrialHarness,
  key: string,
  host: number,
  isOwn: (step: Step) => boolean,
): Script<boolean> {
  const timers = timersOf(harness);
  const { answered, open } = harness.steps;
  const { nowUs: fromUs } = harness;
  const from = answered.length;
  const hasStep = (): boolean =>
    [...open.values(), ...answered.slice(from)].some((step) => step.takenUs > fromUs && isOwn(step));
  timers.open(host, key);
  const hasCome = yield* harness.until(hasStep, FIRST_STEP_US);
  timers.closeAgain();
  return hasCome;
}
