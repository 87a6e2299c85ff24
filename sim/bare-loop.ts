/**
 * The event loop without a system, to measure what the world itself costs for each event. The benchmark
 * prints its rate.
 */
import { Scheduler } from './scheduler.ts';
import type { Entry } from './scheduler.ts';
import { streamOf } from './random/random.ts';
import { Trace } from './trace.ts';

/** The number of entries in the queue at any time. */
const PENDING = 1_000;

/**
 * Processes `events` entries of a queue of 1,000. Each costs a random draw, a step of the hash, and a new
 * entry up to 65 ms later.
 * @returns 24 bits of the hash, so that the engine cannot optimise the work away
 */
export function runBareLoop(events: number): number {
  const queue = new Scheduler();
  const trace = new Trace();
  const stream = streamOf(1, '0/bare-loop');
  for (let i = 0; i < PENDING; i += 1) queue.schedule(i, 1, i & 7, i, 0, null);
  for (let seq = 1; seq <= events; seq += 1) {
    const { at, kind, host, a } = queue.pop() as Entry;
    const word = stream.u32();
    trace.event(at, seq, host, kind, word);
    queue.schedule(at + (word & 0xffff) + 1, kind, host, a, seq & 0xffff, null);
  }
  return Number.parseInt(trace.hex().slice(0, 6), 16);
}
