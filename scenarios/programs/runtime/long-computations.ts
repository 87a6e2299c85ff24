/**
 * Counts the callbacks in which a program computed for a long real time. They take no simulated time, so the
 * run hides what they cause: late timers, lost locks, failed health checks.
 */
import type { Count } from '../../../properties/counters.ts';
import { timeCallbacks, type CallbackTimer } from '../../../sim/programs/index.ts';
import { hostName, type WorldPlan } from '../../../sim/plan.ts';
import { usedMs } from '../../engine/run/thread-time.ts';

/** This limit is in processor time, because on a busy machine any callback may take long. */
const LONG_MS = 500;
/** Reading the processor time is expensive, so a reading serves for this long. */
const READING_MS = 50;
/** A callback that only handles a request or an answer is much shorter. */
const BUSY_MS = 20;

let busyMs = 0;

/** The wall time of all callbacks in this thread in which a program seems to have computed. */
export function busyMsSoFar(): number {
  return busyMs;
}

/** @returns a function that stops it */
export function countLongComputations(world: WorldPlan, count: Count): () => void {
  timeCallbacks(
    timerThat((host, ms) => {
      count('computed', hostName(host, world));
      count('computed-ms', hostName(host, world), Math.round(ms));
    }),
  );
  return () => timeCallbacks(null);
}

function timerThat(reports: (host: number, ms: number) => void): CallbackTimer {
  let beganAt = 0;
  let reading = { at: -Infinity, usedMs: 0 };
  return {
    begin() {
      beganAt = performance.now();
      if (beganAt - reading.at > READING_MS) reading = { at: beganAt, usedMs: usedMs() };
    },
    end(host) {
      const tookMs = performance.now() - beganAt;
      if (tookMs >= BUSY_MS) busyMs += tookMs;
      if (tookMs < LONG_MS) return;
      const ms = Math.min(tookMs, usedMs() - reading.usedMs - (beganAt - reading.at));
      if (ms >= LONG_MS) reports(host, ms);
    },
  };
}
