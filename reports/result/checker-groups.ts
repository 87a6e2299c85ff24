/** The built-in checkers of Raft, locks and barriers, and the notes that they need from ordinary programs. */

interface CodeLine {
  /** A statement, without its semicolon. */
  readonly code: string;
  readonly comment?: string;
}

export interface CheckerGroup {
  /** The `family` of its properties. */
  readonly family: string;
  readonly name: string;
  /** The export of `stormglass/notes` that has its notes. */
  readonly notes: string;
  /** By property: the lines to add to a program. The first property needs the least. */
  readonly lines: ReadonlyMap<string, readonly CodeLine[]>;
  /** Rules that only the built-in core promises. No note feeds them. */
  readonly ofCore: readonly string[];
  /** By role that faults can aim at: its notes. The lines of the first property give it. */
  readonly roles: ReadonlyMap<string, RegExp>;
}

const leads = { code: 'raft.leads(term)', comment: 'when it has won an election' };
const appended = { code: 'raft.appended({ index, term, command })', comment: 'for each new entry' };
const applied = { code: 'raft.applied({ index, command })', comment: 'when it applies an entry' };

export const checkerGroups: readonly CheckerGroup[] = [
  {
    family: 'raft',
    name: 'Raft',
    notes: 'raft',
    roles: new Map([
      ['leader', /^raft\.leads$/],
      ['follower', /^raft\./],
    ]),
    lines: new Map([
      ['election-safety', [leads]],
      ['vote-once', [{ code: 'raft.voted(term, candidate)', comment: 'when it sends its vote' }]],
      ['log-matching', [appended]],
      ['state-machine-safety', [applied]],
      ['leader-completeness', [leads, appended, applied]],
    ]),
    ofCore: ['leader-append-only', 'committed-durable', 'monotonic'],
  },
  {
    family: 'locks',
    name: 'locks',
    notes: 'lock',
    roles: new Map([['lock-holder', /^lock\.acquired$/]]),
    lines: new Map([
      [
        'lock-exclusion',
        [
          { code: 'const askedAt = Date.now()', comment: 'before it asks for the lock' },
          { code: 'lock.acquired(name, { ttlMs, askedAt })', comment: 'ttlMs may be Infinity' },
          { code: 'lock.releasing(name)', comment: 'before it gives the lock back' },
        ],
      ],
      ['fencing-monotonic', [{ code: 'lock.acquired(name, { token, ttlMs, askedAt })' }]],
      [
        'no-stale-write',
        [{ code: 'lock.written(name, { token })', comment: 'when a resource takes a write' }],
      ],
    ]),
    ofCore: [
      'fifo-grants',
      'lease-not-early',
      'lease-not-late',
      'work-under-lease',
      'work-starts',
      'wait-not-early',
      'dead-waiter-passed-over',
      'waits-end',
      'no-late-grant',
      'no-lock-after-abort',
    ],
  },
  {
    family: 'barriers',
    name: 'barriers',
    notes: 'barrier',
    roles: new Map([['waiter', /^barrier\.arriv(ing|ed)$/]]),
    lines: new Map([
      [
        'barrier-not-early',
        [
          { code: 'barrier.arriving(name, { parties })', comment: 'before it arrives' },
          { code: 'barrier.released(name)', comment: 'when it may go on' },
        ],
      ],
    ]),
    ofCore: ['barrier-not-late', 'barrier-one-outcome', 'cascade-order'],
  },
];

export function formatCodeLine({ code, comment }: CodeLine): string {
  return comment === undefined ? `${code};` : `${code}; // ${comment}`;
}
