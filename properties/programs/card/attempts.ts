/** Tells callers that are refused again and again from those that sleep, by the commands they repeat. */
import { madeAt } from '../../map-entries.ts';
import type { Call } from './calls.ts';
import type { Command, RecordListener } from './record-uses.ts';

/** When a call has sent one command for the last time, and before that. −Infinity: it has sent it once. */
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
    const own = madeAt(this.#sent, call, () => new Map<string, Sent>());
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
