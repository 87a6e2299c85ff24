/**
 * Tells a caller that keeps trying to take a lock from one that sleeps between two attempts. A long sleep can
 * explain a long wait, but repeated refusals of a free lock cannot. We do not know where a library's attempt
 * begins or ends, so we look at which commands a call has sent more than once.
 */
import type { Call } from './calls.ts';
import type { Command, RecordListener } from './record-uses.ts';

/** The last two times at which a call sent one command. `beforeUs` is −Infinity if it sent it only once. */
interface Sent {
  readonly lastUs: number;
  readonly beforeUs: number;
}

/**
 * - `all`: the call has sent each of its commands twice, so a whole attempt has failed.
 * - `repeated`: it has done so with each command that it ever repeats. Those may all be heartbeats, while
 *   the call is still in its first sleep.
 */
export type Retried = 'all' | 'repeated' | 'none';

export class Attempts implements RecordListener {
  /** By the call, and by the label of a command that it has sent before it entered. */
  readonly #sent = new Map<Call, Map<string, Sent>>();

  used(): void {}

  sent({ call, label, phase, atUs }: Command): void {
    if (phase !== 'asking') return;
    const own = this.#sent.getOrInsertComputed(call, () => new Map<string, Sent>());
    own.set(label, { lastUs: atUs, beforeUs: own.get(label)?.lastUs ?? -Infinity });
  }

  /** How much of its attempt the call has repeated since this time. */
  retriedSince(call: Call, us: number): Retried {
    const timesUs = [...(this.#sent.get(call)?.values() ?? [])].map(({ beforeUs }) => beforeUs);
    const repeatedUs = timesUs.filter((one) => one !== -Infinity);
    if (repeatedUs.length === 0 || repeatedUs.some((one) => one < us)) return 'none';
    return repeatedUs.length === timesUs.length ? 'all' : 'repeated';
  }
}
