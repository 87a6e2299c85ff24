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

/** The columns whose failure lets a caller in, or through a barrier, that should have waited. */
export const safetyColumns: readonly CardColumn[] = ['exclusion', 'early', 'generations'];

/** The property that reports limits. Only the repro of a limit stops at one. */
export const CARD_LIMITS = 'card-limits';

/** With fewer runs in which its fault hit, a cell of samples is not checked. */
export const CARD_RUNS_MIN = 5;

export function isOfCard({ property }: { readonly property: string }): boolean {
  return property === CARD_LIMITS || Object.values(cardProperties).includes(property);
}

/** The shape of a card, before any run. */
export interface CardLayout {
  readonly kind: 'lock' | 'election' | 'barrier';
  /** The promise that the user has stated, such as `a lock with a lease of 2 s that it renews`. */
  readonly promise: string;
  /** A sentence that says how long callers may wait. Results of 0.9.0 lack it, and have no times. */
  readonly waitBound?: string | undefined;
  /** Set for a semaphore. */
  readonly permits?: number | undefined;
  /** A row with `scripts` has a scripted run for each of those. The runs of the others are random samples. */
  readonly rows: readonly {
    readonly id: string;
    readonly title: string;
    readonly scripts?: 'steps' | 'outages' | undefined;
  }[];
  /** `unchecked`: why no run can check this column. */
  readonly columns: readonly { readonly id: CardColumn; readonly unchecked?: string | undefined }[];
  /** The card lists these kinds of mistakes as not checked, because no run can show them. */
  readonly blind: readonly { readonly title: string; readonly why: string }[];
}

/** A sentence for each cause of a limit. If several of these explain a run, the first one is named. */
export const limitWords = {
  'long-work': 'The work took longer than the lease, which is not renewed.',
  'server-forgot': 'A server restarted or was replaced, and may have lost the data that it had acknowledged.',
  'connection-lock':
    'A server restarted, which ended a lock that had written no data and lived in a connection.',
  pause: 'A holder was paused until its lease could run out, and worked on afterwards.',
  'cut-off': 'A holder could not reach a server in time, and worked on.',
  'broken-connection': 'The connection of a holder broke, and the holder worked on.',
  'late-start': 'The work ran into the end of its lease, which may have begun well before the work.',
  'server-clock': "A server's wall clock jumped, which may have moved the time at which its records expire.",
  'worker-clock': "A worker's wall clock jumped, and the worker then went by that clock.",
  signal: 'A fault hit a holder, the lock signalled its loss, and the holder worked on.',
  'late-signal':
    'A holder could not reach a server, and its signal had not aborted when another got the lock.',
  'never-freed': 'A caller died or lost its connection, and a lock without a lease stayed taken.',
  'holder-away': 'A caller was paused or cut off, and a lock without a lease stayed with it for that long.',
  'half-open':
    'A server lost power, and a client went on waiting on a connection that the server had forgotten.',
  'lost-call':
    'A fault hit a call, which went on waiting although later calls got the lock and gave it back.',
  'no-reconnect': 'A connection broke, and the client rejected all later calls without connecting again.',
  'minority-away': 'The library did not work while a minority of its servers was away.',
  'ends-process': 'A holder that may have lost the lock ended its process.',
  'rejects-after-work':
    'The call rejected although its work had begun, after a fault that may have cost it the lock.',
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

/**
 * The kinds of runs that show a mistake, from the one that explains it best. A `calm-scene` has no fault. A
 * `sample` cannot tell which of its faults mattered, and neither can a script whose scene fails without one.
 */
export const witnesses = ['calm-scene', 'pause', 'other-fault', 'calm-sample', 'sample'] as const;
export type Witness = (typeof witnesses)[number];

/** The facts by which the mistakes of a card are sorted into causes. */
export interface CardCause {
  readonly row: string;
  readonly witness: Witness;
  /** The key of the step that has destroyed the record of a holder. */
  readonly harm?: string;
  /**
   * The key of a step that may have done so. A sample belongs to the finding that names it, if there is one.
   */
  readonly suspect?: string;
  /** The key of the step that has last written the record which keeps the callers of a stall out. */
  readonly blocker?: string;
  /** The cause for the card's verdict: `because the DEL (lock.js:44) deletes the lock of another caller`. */
  readonly gist?: string;
  /** The two steps between which the fault of a script began. */
  readonly steps?: readonly string[];
  /**
   * The holders overlap only half a lease or more after the last had entered, so it is no race between them.
   */
  readonly isLate: boolean;
  readonly isScripted: boolean;
  /** Up to 0.8.0, this file was the place of every mistake, and so a part of its fingerprints. */
  readonly adapter: string;
}

/** Whether the run has shown more of the cause than that something is wrong. */
export function namesItsCause({ witness, harm, blocker }: CardCause): boolean {
  return (harm ?? blocker) !== undefined || (witness !== 'sample' && witness !== 'calm-sample');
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

/** Counts the runs in which a cell had a mistake of this rule. */
export function ruleKey(row: string, column: CardColumn, rule: string): string {
  return `${row} ${column} rule ${rule}`;
}

export function rowKey(row: string): string {
  return `${row} runs`;
}

/** The section that lists every script of a card, and counts its runs. */
export const SCRIPTS_SECTION = 'card-scripts';

/** `runs` is listed for each script, also if it has not run. */
export type ScriptOutcome = 'runs' | `${CardColumn} ${'checked' | 'mistake' | 'limit'}`;
export type ScriptCount = readonly [row: string, script: string, outcome: ScriptOutcome];

export function scriptKey(...parts: ScriptCount): string {
  return JSON.stringify(parts);
}

/** The section that counts the runs of a row by their longest pause or work, in tenths of a second. */
export const LONGEST_SECTION = 'card-longest';
export const TENTH_US = 100_000;

export function longestKey(row: string, us: number): string {
  return JSON.stringify([row, Math.round(us / TENTH_US)]);
}

/**
 * The sections that count the runs of a row by their longest time of each kind. In a `wait`, a healthy caller
 * waited while nobody worked. In an `overlap`, too many were inside that had no signal of a loss.
 */
export const timeSections = { wait: 'card-waits', overlap: 'card-overlaps' } as const;
export type CardTime = keyof typeof timeSections;

/** The time is in milliseconds with two digits, rounded up, so that only no time at all is 0. */
export function timeKey(row: string, us: number): string {
  const ms = Math.ceil(us / 1_000);
  const step = Number(`1e${Math.max(0, String(ms).length - 2)}`);
  return JSON.stringify([row, Math.ceil(ms / step) * step]);
}
