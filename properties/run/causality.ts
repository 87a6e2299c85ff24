/**
 * Happened-before in a recorded run (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed
 * System", 1978): a step follows the previous step on its host, and the step that sent the message that it
 * received. The end of an fsync is a step of the host that started it, so program order covers it. So is a
 * restart, because the host's disk survives.
 *
 * Faults come from outside: two hosts that one fault took down are concurrent.
 */
import { addAt } from '../map-entries.ts';
import type { RunRecord } from './run-record.ts';

/** The two possible causes of each step, as indexes of steps; -1: none. */
export interface Causes {
  /** The previous step on its host. */
  readonly previous: Int32Array;
  /** The step that sent the received message. */
  readonly sender: Int32Array;
}

/** The causes of every step. Causes have smaller indexes, so one backward pass finds the whole past. */
export function causesOf({ steps, messages, hosts }: RunRecord): Causes {
  const count = steps.seq.length;
  const previous = new Int32Array(count).fill(-1);
  const sender = new Int32Array(count).fill(-1);
  const last = new Int32Array(hosts).fill(-1);
  for (let step = 0; step < count; step += 1) {
    const host = steps.host[step]!;
    previous[step] = last[host]!;
    last[host] = step;
    const message = steps.message[step]!;
    if (message >= 0) sender[step] = messages.step[message]!;
  }
  return { previous, sender };
}

/** Marks with 1 all steps that happened before one of these steps, and the steps themselves. */
export function causalPast(causes: Causes, of: readonly number[]): Uint8Array {
  const { previous, sender } = causes;
  const past = new Uint8Array(previous.length);
  for (const step of of) past[step] = 1;
  for (let step = Math.max(-1, ...of); step >= 0; step -= 1) {
    if (past[step] === 0) continue;
    if (previous[step]! >= 0) past[previous[step]!] = 1;
    if (sender[step]! >= 0) past[sender[step]!] = 1;
  }
  return past;
}

/**
 * The vector clocks of the chosen steps (Fidge 1988, Mattern 1989). A clock contains, for each host, how many
 * of its chosen steps happened before this one, or are this one. One step happened before another if and only
 * if its clock is less than the other's.
 * @param hosts at most a few dozen, because a clock has an integer for each
 * @param chosen 1 for each chosen step
 * @returns clocks by chosen step
 */
export function vectorClocks(
  { steps }: RunRecord,
  causes: Causes,
  hosts: number,
  chosen: Uint8Array,
): ReadonlyMap<number, Int32Array> {
  const clocks = new Map<number, Int32Array>();
  // Other steps pass on what they know, so they need clocks too, until the last step that depends on them.
  const known = new Map<number, Int32Array>();
  const asked = lastAsked(causes);
  const forget = new Map<number, number[]>();
  for (let step = 0; step < chosen.length; step += 1) {
    const clock = new Int32Array(hosts);
    for (const cause of [causes.previous[step]!, causes.sender[step]!]) {
      const before = known.get(cause);
      if (before === undefined) continue;
      for (let host = 0; host < hosts; host += 1)
        if (before[host]! > clock[host]!) clock[host] = before[host]!;
    }
    if (chosen[step] === 1) {
      const host = steps.host[step]!;
      clock[host] = clock[host]! + 1;
      clocks.set(step, clock);
    }
    if (asked[step]! > step) {
      known.set(step, clock);
      addAt(forget, asked[step]!, step);
    }
    for (const done of forget.get(step) ?? []) known.delete(done);
    forget.delete(step);
  }
  return clocks;
}

/** Finds for each step the last step that it caused directly. */
function lastAsked({ previous, sender }: Causes): Int32Array {
  const asked = new Int32Array(previous.length).fill(-1);
  for (let step = 0; step < previous.length; step += 1) {
    if (previous[step]! >= 0) asked[previous[step]!] = step;
    if (sender[step]! >= 0) asked[sender[step]!] = step;
  }
  return asked;
}
