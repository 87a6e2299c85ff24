/**
 * Decides which steps of the causal past matter to a violation. Each rule selects steps, and gives them a
 * weight. If several rules select a step, the greatest weight counts. Steps without a rule are noise:
 * heartbeats, operations of other clients, unrelated entries.
 *
 * The steps of `deciding-steps.ts` need no weight, because every timeline has them.
 *
 * The rules, the strongest first:
 * - `conflict`: the steps that the finding's evidence names.
 * - `operation`: requests and answers of the operations of the conflict.
 * - `entry`: changes of the log entries that the conflict is about: appended, removed, durable, committed, in
 *   a snapshot, applied. Changes of the members by such an entry, or on a host of the conflict.
 *   The last snapshot, truncation or transfer of the hosts involved (`turning-points.ts`).
 * - `election`: elections in the terms of the conflict, and the last one before it; leaders that stepped
 *   down. If the conflict is about an election, also votes and candidacies of these terms.
 * - `host`: crashes, restarts, pauses, damage and stops of the hosts of the conflict.
 * - `fault`: faults of the plan that were in force. They are not steps, so the causal past does not contain
 *   them.
 * - `object`: transitions of the lock, barrier or key that the conflict is about, above all those of its
 *   token, session and generation.
 * - `message`: the senders of the messages that the conflict's steps received; other answers that such a step
 *   counted; the last messages between the hosts of the conflict, except heartbeats; lost messages
 *   (`messages.ts`); a request that a server has ignored (`ignored.ts`).
 * - `near`: the last steps before the conflict, to fill up a timeline of fewer than five; the last
 * observations
 *   of a property that gave no evidence (`follow-value.ts`).
 */
import type { KnownObservation, Observation, ObservationOf } from '../../core/observe.ts';
import type { Subject } from './conflict.ts';
import type { StepArrow, TimelineRule } from './step.ts';

/** How much a step matters. The timeline prefers greater weights. */
export interface Weighed {
  readonly rule: TimelineRule;
  readonly weight: number;
}

/** What a timeline says about a step. */
export interface StepWords {
  readonly text: string;
  /** Set if the text describes one message. Its own text is the end of the step's text. */
  readonly arrow?: StepArrow;
  /** Set if the text ends by naming the message that caused the step: the text without that clause. */
  readonly action?: string;
  /** Set if the text says which message, timer or other event caused the step. */
  readonly namesInput?: true;
  /** Set if the text says which message the step sent. */
  readonly namesOutput?: true;
}

export interface Candidate extends Weighed, StepWords {
  readonly step: number;
  /** These two are as in `TimelineStep`. */
  readonly isMinor?: boolean;
  readonly isRequired?: true;
}

type Weigh = {
  readonly [K in KnownObservation['kind']]?: (
    o: ObservationOf<K>,
    mine: boolean,
    s: Subject,
  ) => Weighed | null;
};

const as = (rule: TimelineRule, weight: number): Weighed => ({ rule, weight });

/** Whether an index from `from` to `to` is one of the conflict's. */
function covers(s: Subject, from: number, to: number): boolean {
  for (const index of s.indexes) if (from <= index && index <= to) return true;
  return false;
}

const entry: Weigh = {
  logTruncated: (o, mine, s) => (covers(s, o.from, o.last) ? as('entry', 84) : mine ? as('entry', 34) : null),
  entryAppended: (o, mine, s) => {
    if (!s.indexes.has(o.index)) return null;
    // An entry of another term with this index matters less, except on the hosts of the conflict.
    const another = !mine && s.terms.size > 0 && !s.terms.has(o.term);
    if (s.ofMachine) return as('entry', o.leading ? 55 : 20);
    return as('entry', (o.leading ? 78 : 66) + (mine ? 3 : 0) - (another ? 20 : 0));
  },
  membersChanged: (o, mine, s) =>
    o.since === 0 ? null : as('entry', s.indexes.has(o.since) ? 85 : mine && s.indexes.size > 0 ? 58 : 40),
  committed: (o, mine, s) =>
    s.indexes.has(o.index) ? as('entry', (o.leading ? 76 : mine ? 60 : 40) - (s.ofMachine ? 25 : 0)) : null,
  recordsWritten: (o, mine, s) =>
    mine && s.indexes.has(o.lastIndex) ? as('entry', s.ofMachine ? 20 : 52) : null,
  applied: (o, mine, s) => (s.indexes.has(o.index) && !s.ofMachine ? as('entry', mine ? 50 : 30) : null),
  snapshotTaken: (o, mine, s) => (mine ? as('entry', s.indexes.has(o.index) ? 60 : 44) : null),
  snapshotRestored: (o, mine) => (mine ? as('entry', o.from === 'leader' ? 70 : 62) : null),
};

const election: Weigh = {
  leaderElected: (o, mine, s) => as('election', s.terms.has(o.term) ? 77 : mine ? 48 : 40),
  voted: (o, mine, s) => (s.ofElection && s.terms.has(o.term) ? as('election', mine ? 64 : 56) : null),
  campaigned: (o, mine, s) =>
    s.ofElection && s.terms.has(o.term) && !o.pre ? as('election', mine ? 57 : 47) : null,
  steppedDown: (o, mine, s) =>
    as('election', (mine ? 49 : 38) + (s.terms.has(o.term) ? 8 : 0) + (o.uncommitted > 0 ? 4 : 0)),
  transferStarted: (_, mine) => as('election', mine ? 46 : 36),
};

/** A user's protocol may emit a kind with the same name, and without these lists. */
const host: Weigh = {
  crashed: (_, mine) => (mine ? as('host', 63) : null),
  // A host has nothing to recover at its first boot.
  recovered: (o, mine) =>
    mine && Array.isArray(o.terms) && o.term + o.base + o.terms.length > 0
      ? as('host', o.repairing ? 72 : 59)
      : null,
  started: (_, mine) => (mine ? as('host', 28) : null),
  paused: (_, mine) => (mine ? as('host', 62) : null),
  resumed: (_, mine) => (mine ? as('host', 61) : null),
  stopped: (_, mine) => (mine ? as('host', 73) : as('host', 35)),
  damaged: (_, mine) => (mine ? as('host', 74) : as('host', 30)),
  damageFound: (_, mine) => (mine ? as('host', 72) : as('host', 32)),
  snapshotRewritten: (_, mine) => (mine ? as('host', 40) : null),
  rejoined: (_, mine) => (mine ? as('host', 62) : null),
  // The step of the power cut says if only the content of files was lost.
  filesLost: ({ losses }, mine, s) =>
    mine && Array.isArray(losses) && losses.some(({ how }) => how !== 'shortened' && how !== 'reverted')
      ? as('host', s.ofMachine ? 55 : 70)
      : null,
  diskRefused: (_, mine) => (mine ? as('host', 71) : null),
  threw: () => as('host', 79),
};

const transitions: { readonly [kind: string]: number } = {
  lockGranted: 60,
  lockFreed: 60,
  lockRenewed: 42,
  lockReentered: 44,
  lockQueued: 40,
  lockWaitEnded: 60,
  fenceChecked: 40,
  barrierTripped: 60,
  barrierBroken: 60,
  barrierMoved: 58,
  barrierArrived: 50,
  barrierCreated: 52,
  barrierDestroyed: 56,
  barrierJoined: 46,
  barrierLeft: 50,
  barrierAnswered: 40,
  siblingsWritten: 52,
  sessionEnded: 58,
  sessionOpened: 24,
  sessionRefused: 24,
  limitsSet: 24,
  sessionRenewed: 20,
  answeredLate: 30,
};

function ofObject(observation: Observation, s: Subject): Weighed | null {
  const base = transitions[observation.kind];
  if (base === undefined || !Object.hasOwn(transitions, observation.kind)) return null;
  const { lock, barrier, key, session, token, generation, index } = observation as Record<string, unknown>;
  const named = [lock, barrier, key].some((name) => typeof name === 'string' && s.names.has(name));
  const inSession = typeof session === 'number' && s.sessions.has(session);
  if (!named && !(inSession && observation.kind.startsWith('session'))) return null;
  let weight = base;
  if (typeof token === 'number' && s.tokens.has(token)) weight += 12;
  if (inSession) weight += 8;
  if (typeof generation === 'number' && s.generations.has(generation)) weight += 12;
  if (typeof index === 'number' && s.indexes.has(index)) weight += 8;
  return as('object', weight);
}

/**
 * Requests and answers of clients. Other operations on the same object have small weights, because there are
 * many. Clients and tokens of the conflict add weight.
 */
function ofClient(observation: Observation, mine: boolean, s: Subject): Weighed | null {
  const { kind, id, op } = observation as { kind: string; id?: unknown; op?: unknown };
  if (kind !== 'invoked' && kind !== 'completed') return null;
  if (typeof id === 'number' && s.operations.has(id)) {
    // The last operation is the one with the wrong answer.
    return as('operation', id === [...s.operations].at(-1) ? 82 : 66);
  }
  if (typeof op !== 'object' || op === null) return null;
  const { key, lock, barrier, guard, token } = op as Record<string, unknown>;
  const guarded = typeof guard === 'object' && guard !== null ? (guard as Record<string, unknown>) : {};
  const names = [key, lock, barrier, guarded['lock']];
  if (!names.some((name) => typeof name === 'string' && s.names.has(name))) return null;
  const fenced = [token, guarded['token']].some((one) => typeof one === 'number' && s.tokens.has(one));
  return as('operation', mine ? (fenced ? 57 : 48) : 26);
}

const byKind: Weigh = { ...entry, ...election, ...host };

/**
 * Weighs an observation of the causal past by the rules `operation`, `entry`, `election`, `host` and
 * `object`; null: it does not matter.
 * @param mine whether the host that made it is one of the conflict
 */
export function weigh(observation: Observation, mine: boolean, subject: Subject): Weighed | null {
  const { kind } = observation;
  const known = Object.hasOwn(byKind, kind)
    ? (byKind[kind as keyof Weigh] as (o: Observation, mine: boolean, s: Subject) => Weighed | null)(
        observation,
        mine,
        subject,
      )
    : null;
  return known ?? ofObject(observation, subject) ?? ofClient(observation, mine, subject);
}

/**
 * These events of a host lose weight for each second between them and the conflict, up to a maximum. Pauses
 * do not, because they may last until the conflict.
 */
const fadingPerSecond = 4;
const fadingMax = 30;
const fading = new Set([
  'crashed',
  'recovered',
  'started',
  'snapshotTaken',
  'snapshotRestored',
  'steppedDown',
]);

/** An event of a host between two observations that conflict is the most likely reason for the conflict. */
const betweenGain = 26;

/**
 * The weight that an observation has lost.
 * @param beforeUs its time before the first step of the conflict. If it came after that step, this is
 *   negative, and the observation gains weight
 */
export function faded({ kind }: Observation, beforeUs: number): number {
  // Each power cut loses some files, so a long conflict has many such steps, and they gain nothing.
  const fades = fading.has(kind) || (kind === 'filesLost' && beforeUs > 0);
  if (!fades || beforeUs === 0) return 0;
  return beforeUs < 0 ? -betweenGain : Math.min(fadingMax, (fadingPerSecond * beforeUs) / 1_000_000);
}

/** Steps with less weight are used only if a timeline has fewer than five others. */
export const weightMin = 46;

export const ruleMax: { readonly [R in TimelineRule]: number } = {
  conflict: 4,
  operation: 4,
  entry: 5,
  election: 4,
  host: 4,
  fault: 2,
  object: 5,
  message: 5,
  near: 5,
};
