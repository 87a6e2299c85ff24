/**
 * Tells a run as a timeline in chapters. Each line describes one observation, and keeps a reference to it.
 */
import type { Envelope, KnownObservation, ObservationOf } from '../../../core/observe.ts';
import { HostStates } from '../../../properties/run/host-states.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import { Leaders } from '../../../properties/run/leaders.ts';
import { Locks } from '../../../properties/run/locks.ts';
import { LogOrder } from '../../../properties/run/log-order.ts';
import type { CoverageGoal } from '../../engine/author/coverage-goal.ts';
import { cues } from './script.ts';

export interface Line {
  readonly atUs: number;
  /** The host of the observation: `n0` …, `c0` …. */
  readonly host: string;
  readonly text: string;
  /** How the line is highlighted. */
  readonly mood: 'plain' | 'good' | 'bad' | 'strong';
  /** State of each server at that time. */
  readonly lanes: readonly ('leader' | 'follower' | 'down')[];
  /** The observation that the line describes. */
  readonly of: KnownObservation;
}

export interface Chapter {
  readonly title: string;
  readonly lines: Line[];
}

/** What is printed before the first line of a chapter. */
export interface Heading {
  readonly title: string;
  /** Only for a chapter with names that need explaining. */
  readonly introduction: string | undefined;
}

const titles: { readonly [K in keyof typeof cues]?: string } = {
  election: 'A leader is elected',
  replication: 'An entry is replicated',
  failover: 'The leader dies, and another takes over',
  snapshot: 'A replica was down for too long, and gets a snapshot',
  lock: 'A lock holder is paused until its lease has expired',
  barriers: 'Barriers: full, partial, timed, cascading',
  conflicts: 'Concurrent writes, under each strategy',
};

const introductions: { readonly [K in keyof typeof cues]?: string } = {
  lock: 'The clients c0 and c1 both want a lock named "forge". Each grant has a fencing token, which the holder sends with its writes.',
  barriers:
    'A barrier makes its participants wait for each other. The barrier named "full" waits for all four clients, "partial" for three of the four, and "timed" for all four, but only for 1 s. Two more barriers form a cascade: "below" is a child of "above", so it releases its participants only after "above" has released its own.',
  conflicts: [
    "The clients c2 and c3 write the same key without having seen each other's write. The prefix of the key selects the strategy that resolves this conflict:",
    '- "lww:" keeps the write that is later in the log (last writer wins).',
    '- "max:" merges the two values into their maximum.',
    '- "app:" keeps both values, for the application to merge.',
    '- "reject:" rejects the later write.',
  ].join('\n'),
};

const quoted = (value: unknown): string => JSON.stringify(value);

const run = { servers: 3 };
/** Kinds that change which servers are up, and which lead. */
const changing: readonly string[] = ['leaderElected', 'steppedDown', 'crashed', 'stopped', 'started'];

/** The narrator's remark on an observation, if anything. */
type Remark = string | readonly [text: string, mood: Line['mood']] | false | undefined;
type Narration = {
  readonly [K in KnownObservation['kind']]?: (observation: ObservationOf<K>, envelope: Envelope) => Remark;
};

export class Narrator {
  readonly chapters: Chapter[] = [];
  readonly #print: (heading: Heading | null, line: Line) => void;
  readonly #hosts = new HostStates();
  readonly #leaders = new Leaders();
  /** Finds the client of a session. */
  readonly #locks = new Locks();
  readonly #asked = new Map<number, unknown>();
  #snapshots = 0;
  /** The entry that chapter two follows, and whether its client has the answer. */
  #followed = 0;
  #heard = false;

  /** @param reported called for each line, with the heading of its chapter if it is the first line of one */
  constructor(reported: (heading: Heading | null, line: Line) => void) {
    this.#print = reported;
  }

  /** Observes the run as a coverage goal. */
  get goal(): CoverageGoal {
    const order = new LogOrder();
    const on = {
      ...this.#handlers({ ...this.#raft(), ...this.#clients() }, () => true),
      // Replicas repeat what another one has reported.
      ...this.#handlers({ ...this.#lockNarration(), ...barriers, ...conflicts }, (o, e) =>
        order.isFirst((o as unknown as { index: number }).index, e.seq),
      ),
    };
    return { name: 'told', sentence: 'The timeline was printed.', watch: () => ({ on }) };
  }

  #handlers(narration: Narration, isNew: (o: KnownObservation, e: Envelope) => boolean) {
    const handlers = Object.entries(narration) as [string, (o: KnownObservation, e: Envelope) => Remark][];
    return Object.fromEntries(
      handlers.map(([kind, report]) => [
        kind,
        (o: KnownObservation, e: Envelope): void => {
          if (!isNew(o, e)) return;
          if (changing.includes(kind)) {
            this.#hosts.observe(o, e);
            this.#leaders.observe(o, e);
          }
          const reported = report(o, e);
          if (reported)
            this.#narrate(
              o,
              e,
              ...(typeof reported === 'string' ? ([reported, 'plain'] as const) : reported),
            );
        },
      ]),
    );
  }

  #cue(atUs: number): keyof typeof cues {
    const names = Object.keys(cues) as (keyof typeof cues)[];
    return names.filter((name) => cues[name] * 1_000 <= atUs).at(-1)!;
  }

  #narrate(of: KnownObservation, e: Envelope, text: string, mood: Line['mood']): void {
    const cue = this.#cue(e.at);
    const title = titles[cue];
    if (title === undefined) return;
    let chapter = this.chapters.at(-1);
    const begins = chapter?.title !== title;
    if (begins || chapter === undefined) this.chapters.push((chapter = { title, lines: [] }));
    const lanes = Array.from({ length: run.servers }, (_, host) => this.#laneOf(host));
    const line: Line = { atUs: e.at, host: hostName(e.node, run), text, mood, lanes, of };
    chapter.lines.push(line);
    this.#print(begins ? { title, introduction: introductions[cue] } : null, line);
  }

  #laneOf(host: number): Line['lanes'][number] {
    if (this.#hosts.of(host) !== 'up') return 'down';
    return this.#leaders.termOf(host) > 0 ? 'leader' : 'follower';
  }

  #clientOf(session: number): string {
    const host = this.#locks.hostOf(session);
    return host === undefined ? `session ${session}` : hostName(host, run);
  }

  #raft(): Narration {
    const early = (e: Envelope): boolean => ['election', 'failover'].includes(this.#cue(e.at));
    return {
      campaigned: ({ pre, term }, e) =>
        early(e) &&
        (pre ? `asks whether it could win term ${term} (pre-vote)` : `starts an election for term ${term}`),
      voted: ({ candidate, term }, e) =>
        early(e) && candidate !== e.node && `votes for n${candidate} in term ${term}`,
      leaderElected: (o) => [`leads term ${o.term}; its log ends at index ${o.lastIndex}`, 'good'],
      steppedDown: (o) => [
        `steps down in term ${o.term}: ${o.reason}, ${o.uncommitted} entries uncommitted`,
        'bad',
      ],
      logTruncated: (o) => [`removes entries ${o.from} to ${o.last}, which were never committed`, 'bad'],
      entryAppended: ({ entry, index, leading, term }, e) => {
        if (this.#cue(e.at) !== 'replication' || entry !== 'command' || this.#heard) return false;
        if (leading) this.#followed = index;
        return index === this.#followed && `appends entry ${index} of term ${term}`;
      },
      committed: (o, e) =>
        this.#cue(e.at) === 'replication' &&
        o.leading &&
        !this.#heard && [`commits up to index ${o.index}: a majority has it on disk`, 'good'],
      snapshotTaken: (o, e) => {
        this.#snapshots += 1;
        const isNarrated = this.#cue(e.at) === 'snapshot' && this.#snapshots <= 6;
        return isNarrated && `takes a snapshot at index ${o.index}, and compacts its log`;
      },
      snapshotRestored: ({ from, index }) =>
        from === 'leader'
          ? [
              `needs entries that the leader has compacted, so it installs the leader's snapshot at index ${index}`,
              'good',
            ]
          : `starts from its own snapshot at index ${index}`,
      crashed: (_, e) => [e.node < run.servers ? 'goes down' : 'dies', 'bad'],
      stopped: () => false,
      started: () => false,
      recovered: (o, e) =>
        e.boot > 1 && `restarts in term ${o.term}; its log ends at index ${o.base + o.terms.length}`,
    };
  }

  #clients(): Narration {
    return {
      invoked: (o) => void this.#asked.set(o.id, o.op),
      completed: (o, e) => {
        this.#locks.answered(o.session, e.node);
        const { f, guard, value, key } = (this.#asked.get(o.id) ?? {}) as {
          f?: string;
          guard?: { token: number };
          value?: unknown;
          key?: string;
        };
        if (f === 'put' && this.#cue(e.at) === 'replication') {
          this.#heard = true;
          return [
            `learns that its write of ${quoted(value)} to key ${quoted(key)} is committed at index ${o.place}`,
            'good',
          ];
        }
        const { error } = (o.value ?? {}) as { error?: unknown };
        if (f === 'put' && guard !== undefined && error === 'STALE_TOKEN')
          return [
            `learns that token ${guard.token} is stale, so its value ${quoted(value)} was not written`,
            'good',
          ];
        if (f !== 'putSiblings' || o.outcome !== 'ok') return false;
        const answer = o.value as { rejected?: boolean; siblings?: readonly { value: unknown }[] };
        const values = (answer.siblings ?? []).map((one) => quoted(one.value)).join(' and ');
        return answer.rejected === true
          ? [`learns that its write was rejected, and that key ${quoted(key)} still holds ${values}`, 'bad']
          : `learns that key ${quoted(key)} holds ${values}`;
      },
      paused: () => ['is paused while it holds the lock', 'bad'],
      resumed: () => 'resumes, and still believes that it holds the lock',
    };
  }

  #lockNarration(): Narration {
    return {
      lockGranted: (o) => [
        `grants lock ${quoted(o.lock)} to ${this.#clientOf(o.session)}: token ${o.token}, lease of ${o.ttlUs / 1e6} s`,
        'strong',
      ],
      lockQueued: (o) => `puts ${this.#clientOf(o.session)} in the queue for lock ${quoted(o.lock)}`,
      lockFreed: ({ lock, token, reason }) => [
        `frees lock ${quoted(lock)} (token ${token}): ${whyFreed[reason]}`,
        reason === 'expired' ? 'bad' : 'plain',
      ],
      fenceChecked({ passed, token, current }) {
        if (!passed)
          return [`refuses a write with token ${token}: the current token is ${current}`, 'strong'];
        if (token === current) return `applies a write with token ${token}`;
        return [`APPLIES A STALE WRITE with token ${token}, although the current token is ${current}`, 'bad'];
      },
    };
  }
}

const whyFreed = {
  released: 'its holder released it',
  expired: 'its lease expired',
  'session-ended': 'the session of its holder ended',
};

const whyBroken = {
  timeout: 'it timed out, so the waits fail',
  destroyed: 'it was destroyed',
  parent: 'its parent broke',
  emptied: 'its last participant left',
  reset: 'it was reset',
};

const barriers: Narration = {
  barrierArrived: (o) => `records that ${o.participant} has arrived at barrier ${quoted(o.barrier)}`,
  barrierTripped: (o) => [
    `releases barrier ${quoted(o.barrier)}: ${o.arrived} of ${o.participants} have arrived`,
    'good',
  ],
  barrierBroken: (o) => [`breaks barrier ${quoted(o.barrier)}: ${whyBroken[o.reason]}`, 'bad'],
};

const conflicts: Narration = {
  siblingsWritten({ key, value, merged, kept, removed, actor }) {
    const applies = `applies ${actor}'s write to key ${quoted(key)}`;
    if (merged.length > 0)
      return `${applies}, and merges ${merged.map(quoted).join(' and ')} into ${quoted(value)}`;
    if (kept.length > 1) return `${applies}, and keeps ${kept.length} values side by side`;
    return removed.length > 0 ? `${applies}, and drops the other value` : applies;
  },
};
