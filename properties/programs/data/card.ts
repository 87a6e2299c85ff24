/**
 * The plain data of a *report card*, which its checkers, the stored results and the reports share.
 *
 * A card is a table that shows how a user's lock, election or barrier behaves. Each *row* is a kind of fault,
 * and each *column* is a promise, such as mutual exclusion. A broken promise is a *limit* if even a correct
 * lock of that kind could have broken it, as when a holder is paused beyond its lease. Otherwise it is a
 * *mistake* of the library.
 *
 * A run is either a *sample*, with random faults, or a *script*, which injects one fault at one *step* of the
 * library, such as its GET. A script's *scene* is its sequence of calls, without the fault. A *record* is the
 * key, file or table in which the library stores the lock.
 */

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

/** The id of the property that reports limits. It stops a run only when the repro of a limit is replayed. */
export const CARD_LIMITS = 'card-limits';

/**
 * A cell in a row of samples passes only after this many runs have tested it, with the row's fault if any.
 */
export const CARD_RUNS_MIN = 5;

/** The ids of the rows whose runs have no fault. */
export const calmRows: readonly string[] = ['no-faults', 'long-work'];

export function isOfCard({ property }: { readonly property: string }): boolean {
  return property === CARD_LIMITS || Object.values(cardProperties).includes(property);
}

/** The shape of a card, before any run. */
export interface CardLayout {
  readonly kind: 'lock' | 'election' | 'barrier';
  /** The promise that the user has stated, such as `a lock with a lease of 2 s that it renews`. */
  readonly promise: string;
  /** A sentence that says how long callers may wait. A card without it has no times. */
  readonly waitBound?: string | undefined;
  /** Absent if the lock has no lease. */
  readonly leaseMs?: number | undefined;
  /** Set for a semaphore. */
  readonly permits?: number | undefined;
  /**
   * A row with `scripts` has one run for each script. Those are faults of workers at each step (`steps`), or
   * faults of servers (`outages`). The other rows have samples.
   */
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

/**
 * The kinds of run that can show a mistake, beginning with the one that explains it best. A report prefers
 * the earliest kind.
 *
 * - `calm-scene`: a scripted run that has had no fault.
 * - `pause`, `other-fault`: a script whose fault began at a known step.
 * - `calm-sample`: a sample that has had no fault.
 * - `sample`: a run that cannot tell which fault mattered. That includes a script whose scene also fails
 *   without its fault.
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
   * The key of a step that may have destroyed such a record. If another run proves that this step does, both
   * runs belong to one finding.
   */
  readonly suspect?: string;
  /**
   * For callers that wait while nobody works: the key of the step that last wrote the record in their way.
   */
  readonly blocker?: string;
  /** The cause for the card's verdict: `because the DEL (lock.js:44) deletes the lock of another caller`. */
  readonly gist?: string;
  /** The two steps between which the fault of a script began. */
  readonly steps?: readonly string[];
  /**
   * Whether the second holder entered half a lease or more after the first. If so, the two did not race for a
   * free lock.
   */
  readonly isLate: boolean;
  readonly isScripted: boolean;
  /** The adapter's file. */
  readonly adapter: string;
}

/** Whether the run points to a cause, such as a command or a step, and does not merely show a failure. */
export function namesItsCause({ witness, harm, blocker }: CardCause): boolean {
  return (harm ?? blocker) !== undefined || (witness !== 'sample' && witness !== 'calm-sample');
}

/** The section of a result's counters that counts runs by cell. */
export const CARD_SECTION = 'card';
/** A counter in that section: the writes that a resource would have refused for their old fencing token. */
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

/** Each script has a counter `runs`, even if it is 0, so that a report can name those that have not run. */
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
 * The sections that count the runs of a row by their longest wait and their longest overlap. In a `wait`, a
 * caller that no fault had hit waited while nobody worked. In an `overlap`, more callers were inside than the
 * lock allows, not counting those whose abort signal had fired.
 */
export const timeSections = { wait: 'card-waits', overlap: 'card-overlaps' } as const;
export type CardTime = keyof typeof timeSections;
/** By `CardTime`: the instant at which it ended in one run. A campaign drops this section. */
export const TIME_ENDS_SECTION = 'card-time-ends';

/**
 * The key has the time in milliseconds, rounded up to two significant digits, so only zero becomes 0. A
 * campaign adds the seed to it (`reports/programs/card/time-counts.ts`).
 */
export function timeKey(row: string, us: number): string {
  const ms = Math.ceil(us / 1_000);
  const step = Number(`1e${Math.max(0, String(ms).length - 2)}`);
  return JSON.stringify([row, Math.ceil(ms / step) * step]);
}
