/** The plain data of a report card, which its checkers, the stored results and the reports share. */

export const cardColumns = ['exclusion', 'fencing', 'early', 'generations', 'progress', 'errors'] as const;
export type CardColumn = (typeof cardColumns)[number];

/** The ids of the properties that report the mistakes of each column. */
export const cardProperties: { readonly [Column in CardColumn]: string } = {
  exclusion: 'card-exclusion',
  fencing: 'card-fencing',
  early: 'card-not-early',
  generations: 'card-generations',
  progress: 'card-progress',
  errors: 'card-errors',
};

/** The property that reports limits. Only the repro of a limit stops at one. */
export const CARD_LIMITS = 'card-limits';

/** With fewer runs in which its fault hit, a cell is not checked. */
export const CARD_RUNS_MIN = 5;

export function isOfCard({ property }: { readonly property: string }): boolean {
  return property === CARD_LIMITS || Object.values(cardProperties).includes(property);
}

/** The shape of a card, before any run. */
export interface CardLayout {
  readonly kind: 'lock' | 'election' | 'barrier';
  /** The promise that the user has stated, such as `a lock with a lease of 2 s that it renews`. */
  readonly promise: string;
  readonly rows: readonly { readonly id: string; readonly title: string }[];
  /** `unchecked`: why no run can check this column. */
  readonly columns: readonly { readonly id: CardColumn; readonly unchecked?: string | undefined }[];
  /** The card lists these kinds of mistakes as not checked, because no run can show them. */
  readonly blind: readonly { readonly title: string; readonly why: string }[];
}

/** Seed 1 belongs to the first row, seed 2 to the second, and so on in a circle. */
export function rowIndexOf(seed: number, { rows }: CardLayout): number {
  return (seed - 1) % rows.length;
}

/** For each cause of a limit: what happened, and what protects the user. */
export const limitWords = {
  'long-work': [
    'The work took longer than the lease, which is not renewed.',
    'Choose a lease that is longer than any work, or a lock that renews it.',
  ],
  'server-forgot': [
    'A server restarted or was replaced, and may have lost the data that it had acknowledged.',
    'Use servers that sync and replicate each write before they answer, or let the resource refuse a second writer.',
  ],
  pause: [
    'A holder was paused until its lease could run out, and worked on afterwards.',
    'Only a fencing token, which the resource checks, stops such a holder.',
  ],
  'cut-off': [
    'A holder could not reach a server in time, and worked on.',
    'Only a fencing token, which the resource checks, stops such a holder for certain.',
  ],
  'broken-connection': [
    'The connection of a holder broke, and the holder worked on.',
    'Stop the work when the lock signals its loss, and let the resource check a fencing token.',
  ],
  'late-start': [
    'The work ran into the end of its lease, which may have begun well before the work.',
    'Choose a lease that is much longer than the work.',
  ],
  'server-clock': [
    "A server's wall clock jumped, and the server measures time with it.",
    'Let NTP slew the clocks of servers, and never step them.',
  ],
  'worker-clock': [
    "This happened only after a worker's wall clock had jumped, so the library may depend on that clock.",
    'Keep the clocks of all workers in step, or use a library that goes by the clock of the server.',
  ],
  signal: [
    'A fault hit a holder, the lock signalled its loss, and the holder worked on.',
    'Stop the work when the signal aborts.',
  ],
  'late-signal': [
    'A holder could not reach a server, and its signal had not aborted when another got the lock.',
    'Do not rely on this signal alone, but let the resource check a fencing token.',
  ],
  'never-freed': [
    'A holder died or lost its connection, and a lock without a lease stayed taken.',
    'Give the lock a lease, or be ready to free it by hand.',
  ],
  'half-open': [
    'A server lost power, and a client went on waiting on a connection that the server had forgotten.',
    'Switch on TCP keep-alive in the client, or give its requests a timeout.',
  ],
  'no-reconnect': [
    'A connection broke, and the client rejected all later calls without connecting again.',
    'Use a client that reconnects, or end the process so that it is restarted.',
  ],
  'ends-process': [
    'A holder that may have lost the lock ended its process.',
    'That stops the work, so run the worker under a supervisor that restarts it.',
  ],
  'rejects-after-work': [
    'The call rejected although its work had begun, after a fault that may have cost it the lock.',
    'Do not take a rejection to mean that the work has not run.',
  ],
} as const;

export type LimitCause = keyof typeof limitWords;
export const limitCauses = Object.keys(limitWords) as [LimitCause, ...LimitCause[]];

/** A limit, and the cell in which it shows. */
export interface CardLimit {
  readonly row: string;
  readonly column: CardColumn;
  readonly cause: LimitCause;
}

/** A limit as its lowest seed shows it. `repro` is the path of its file. */
export interface SeenLimit extends CardLimit {
  readonly seed: number;
  readonly repro: string | null;
}

/** The section of a result's counters that counts runs by cell. */
export const CARD_SECTION = 'card';
/** In that section: the writes with an old token that the resource of the harness has refused. */
export const REFUSED_WRITES = 'refused writes';

export function cellKey(
  row: string,
  column: CardColumn,
  outcome: 'checked' | 'mistake' | 'limit' | LimitCause,
): string {
  return `${row} ${column} ${outcome}`;
}

export function rowKey(row: string): string {
  return `${row} runs`;
}
