/**
 * All changes in their order, for change streams. A restart builds it again from the journal, so a position
 * means the same change in every boot.
 */
import { countWhile } from '../../../../../core/text/count-while.ts';
import type { Doc } from '../values/value.ts';

export interface Change {
  /** Its cluster time, followed by 32 bits that count the changes of that time from 1. */
  readonly position: bigint;
  readonly wallTime: Date;
  /** An `invalidate` ends the streams that watch just this namespace. */
  readonly type:
    | 'insert'
    | 'update'
    | 'replace'
    | 'delete'
    | 'drop'
    | 'rename'
    | 'dropDatabase'
    | 'invalidate';
  /** `shop.orders`, or `shop`. */
  readonly namespace: string;
  /** The new namespace of a `rename`. */
  readonly to?: string;
  readonly before?: Doc | undefined;
  readonly after?: Doc | undefined;
  readonly updateDescription?: Doc | undefined;
  /** Whether the collection has `changeStreamPreAndPostImages`. */
  readonly keepsImages?: boolean;
  /** Has `txnNumber` and `lsid`. */
  readonly transaction?: Doc | undefined;
}

/** The position just before all changes of a cluster time. */
export function startOf(time: bigint): bigint {
  return time << 32n;
}

export function timeOf(position: bigint): bigint {
  return position >> 32n;
}

export class History {
  changes: Change[] = [];
  /** The cluster time of the newest entry of the journal: its second, and 32 bits that count within that. */
  time = 0n;
  /** No crash can undo a change of this time or an earlier one. */
  durableTime = 0n;
  /** They are called when `durableTime` rises. */
  readonly listeners = new Set<() => void>();

  /** For replies. On an idle server it goes on each second. */
  get now(): bigint {
    return later(this.time, BigInt(Math.floor(Date.now() / 1_000)) << 32n);
  }

  /** For a new entry. It follows the milliseconds, so that a quick restart uses no time again. */
  get next(): bigint {
    const ms = BigInt(Date.now());
    return later(this.time, ((ms / 1_000n) << 32n) + (ms % 1_000n) * 1_000n) + 1n;
  }

  /** Adds a change of the newest entry. */
  add(change: Omit<Change, 'position'>): void {
    const position = later(this.changes.at(-1)?.position ?? 0n, startOf(this.time)) + 1n;
    this.changes.push({ ...change, position });
  }

  markDurable(time: bigint): void {
    this.durableTime = time;
    for (const listener of [...this.listeners]) listener();
  }

  /** Only a durable one. */
  firstAfter(position: bigint): Change | undefined {
    const { changes } = this;
    const change = changes[countWhile(changes.length, (i) => changes[i]!.position <= position)];
    return change !== undefined && timeOf(change.position) <= this.durableTime ? change : undefined;
  }
}

function later(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}
