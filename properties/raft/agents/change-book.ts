/** All changes of keys and locks in the order of the log, as the first replica observed them. */
import type { Handlers, Watch, WatchContext } from '../../property.ts';
import { evidence, type Evidence } from '../../finding.ts';
import { LogOrder } from '../coordination/log-order.ts';
import { seen, type SeenKind } from '../coordination/seen.ts';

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
  #healedAt = Infinity;

  private constructor(context: WatchContext) {
    this.#boundUs = context.progressBoundUs;
    const order = new LogOrder();
    this.on = {
      keyChanged: order.first((o, e) => this.entries.push(seen(o, e))),
      lockGranted: order.first((o, e) => this.entries.push(seen(o, e))),
      lockFreed: order.first((o, e) => this.entries.push(seen(o, e))),
      applied: ({ index }) => (this.applied = Math.max(this.applied, index)),
      healed: ({ phase }, { at }) => (this.#healedAt = phase === 'all' ? at : Infinity),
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

  /** Whether a client that has listened since `sinceUs` must have heard of a change by `atUs`. */
  isOverdue(entry: Entry, sinceUs: number, atUs: number): boolean {
    return atUs > Math.max(entry.at, sinceUs, this.#healedAt) + this.#boundUs;
  }
}
