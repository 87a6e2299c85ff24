/** All changes of keys and locks in the order of the log, as the first replica observed them. */
import type { Envelope } from '../../core/observe.ts';
import type { Handlers, Watch, WatchContext } from '../property.ts';
import { evidence, type Evidence } from '../finding.ts';
import { LogOrder } from '../log-order.ts';
import { GIVE_UP_US } from '../raft/timings.ts';
import { seen, type SeenKind } from '../seen.ts';

export type KeyEntry = SeenKind<'keyChanged'>;
export type LockEntry = SeenKind<'lockGranted'> | SeenKind<'lockFreed'>;
export type Entry = KeyEntry | LockEntry;

/** `put a = 1 at 7`. Two changes are the same if these texts are. */
export function formatChange({ o }: Entry): string {
  if (o.kind === 'lockFreed') return `freed ${o.lock} with token ${o.token} at ${o.index}`;
  if (o.kind === 'lockGranted') return `acquired ${o.lock} with token ${o.token} at ${o.index}`;
  return o.value === null ? `delete ${o.key} at ${o.index}` : `put ${o.key} = ${o.value} at ${o.index}`;
}

export function entryEvidence(entry: Entry): Evidence {
  return evidence(entry.o, entry, `applied: ${formatChange(entry)}`);
}

export class ChangeBook implements Watch {
  readonly on: Handlers;
  readonly entries: Entry[] = [];
  /** The highest index that any replica has applied. A read that begins now must include it. */
  applied = 0;
  readonly #boundUs: number;
  /** By host. */
  readonly #healedAt: number[] = [];
  /** By client: when a replica last refused a watch as behind, before all servers were healed. */
  readonly #behindAt: number[] = [];
  #areAllHealed = false;

  private constructor(context: WatchContext) {
    this.#boundUs = context.progressBoundUs;
    const order = new LogOrder();
    this.on = {
      keyChanged: order.first((o, e) => this.entries.push(seen(o, e))),
      lockGranted: order.first((o, e) => this.entries.push(seen(o, e))),
      lockFreed: order.first((o, e) => this.entries.push(seen(o, e))),
      applied: ({ index }) => (this.applied = Math.max(this.applied, index)),
      refused: ({ code, client }, { at }) => {
        if (code === 'WATCH_BEHIND' && !this.#areAllHealed) this.#behindAt[client] = at;
      },
      healed: ({ phase, hosts }, { at }) => {
        this.#areAllHealed = phase === 'all';
        for (const host of hosts) this.#healedAt[host] ??= at;
      },
    };
  }

  /** Shared by all properties of a run. */
  static of(context: WatchContext): ChangeBook {
    return context.shared('change-book', () => new ChangeBook(context));
  }

  /** The place in `entries` of the first change after a log index. */
  firstAfter(index: number): number {
    return this.entries.findLastIndex(({ o }) => o.index <= index) + 1;
  }

  /** Whether a client must have heard by `atUs` of what it could have been told since `sinceUs`. */
  isOverdue(client: number, sinceUs: number, atUs: number): boolean {
    const fromUs = Math.max(sinceUs, this.#healedAt[client] ?? Infinity);
    // A server that is away may still have what the others have dropped, so the client tries it for a while.
    const triesOthers = (this.#behindAt[client] ?? -Infinity) > fromUs - GIVE_UP_US;
    return atUs > fromUs + this.#boundUs + (triesOthers ? GIVE_UP_US : 0);
  }
}

/** Going through all listeners is too much for each event. */
const LOOK_EVERY_US = 500_000;

/** Handlers that call `look` now and then, and at each healing. */
export function lookingAtListeners(look: (at: number) => void): Handlers {
  let nextAt = Infinity;
  const lookNow = (_o: unknown, { at }: Envelope): void => {
    nextAt = at + LOOK_EVERY_US;
    look(at);
  };
  return {
    healed: lookNow,
    committed(o, e) {
      if (e.at >= nextAt) lookNow(o, e);
    },
  };
}
