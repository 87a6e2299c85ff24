/**
 * Defines when a fault starts and which hosts it hits: constructors for the plan's `When`, `Pattern` and
 * `Target`. Triggers make rare moments common: a crash at a random instant hardly ever hits an fsync of 0.1–1
 * ms.
 */
import type { MessageObservation } from '../../core/observe-messages.ts';
import type { ProtocolNote } from '../../core/observe-notes.ts';
import type { Random } from '../../core/ports.ts';
import type { Episode, Pattern, Target, When } from '../plan.ts';
import type { AnsweredRequest } from './request-match.ts';

/** The target that means the host whose event fired the trigger. */
export const MATCHED = 'matched';

/** With a trigger on requests: the server that has answered. `MATCHED` is then the sender. */
export const SERVER = 'matched-server';
/** With a trigger on requests: both ends of the connection. The fault needs that request, not its instant. */
export const REQUEST = 'matched-request';

/** Aims a fault of your own at these hosts. */
export function hosts(...numbers: readonly number[]): Target {
  return { hosts: numbers };
}

/**
 * The hosts that the scenario's selector of this name chooses when the fault starts (`leader`, `follower`,
 * `most-behind`).
 */
export function selected(name: string): Target {
  return { select: name };
}

/** The host whose event fired the trigger. */
export const matched: Target = { select: MATCHED };

/** Confines a target that is chosen during the run, such as the leader, to these hosts. */
export function confined(target: Target, among: readonly number[]): Target {
  return 'select' in target ? { ...target, among } : target;
}

/** Those of the chosen hosts that a fault with this target may hit. */
export function allowedHosts(target: Target, chosen: readonly number[]): readonly number[] {
  if ('hosts' in target || target.among === undefined) return chosen;
  const { select, among } = target;
  const allowed = chosen.filter((host) => among.includes(host));
  // A connection cannot be hit at one end alone.
  return select === REQUEST && allowed.length > 0 ? chosen : allowed;
}

/** The ends of a request that a target means. Null if it chooses its hosts in another way. */
function endsOfRequest(target: Target, { sender, server }: AnsweredRequest): readonly number[] | null {
  if ('hosts' in target) return null;
  if (target.select === MATCHED) return [sender];
  if (target.select === SERVER) return [server];
  return target.select === REQUEST ? [sender, server] : null;
}

/** A trigger passes over a request whose hosts its fault must spare, and waits for the next one. */
export function mayHitRequest(target: Target, request: AnsweredRequest): boolean {
  const ends = endsOfRequest(target, request);
  return ends === null || allowedHosts(target, ends).length > 0;
}

/** A moment that triggers can wait for. */
export interface Moment {
  readonly match: Pattern;
  /** From the match to the fault, µs, drawn uniformly; both ends included. */
  readonly delayUs: readonly [min: number, max: number];
  /** The match that fires it is drawn uniformly from 1 to this. */
  readonly nthMax: number;
}

/**
 * An fsync is in flight. The delay stays below the shortest fsync of the default disk (100 µs), so that the
 * fault comes in the middle of it.
 */
export const inFsync: Moment = { match: { on: 'fsync' }, delayUs: [0, 90], nthMax: 24 };

/** A file was just renamed or removed, and no fsync of its folder has covered that yet. */
export const atRename: Moment = { match: { on: 'rename' }, delayUs: [0, 90], nthMax: 4 };

/** A replica took over a higher term. The term, and often a vote, is on its way to the disk. */
export const atTermChange: Moment = {
  match: { on: 'observation', kind: 'termChanged' },
  delayUs: [0, 90],
  nthMax: 3,
};

/** A vote was just sent. If the voter forgets it now, it may vote again. */
export const atVote: Moment = { match: { on: 'observation', kind: 'voted' }, delayUs: [0, 90], nthMax: 3 };

/** A leader was just elected. Its first entry is on no other disk. */
export const atElection: Moment = {
  match: { on: 'observation', kind: 'leaderElected' },
  delayUs: [0, 1_000],
  nthMax: 1,
};

/** A leader was elected a short while ago. Its entries of earlier terms are on their way to the others. */
export const afterElection: Moment = {
  match: { on: 'observation', kind: 'leaderElected' },
  delayUs: [0, 60_000],
  nthMax: 1,
};

/** A leader began to hand over its leadership. The target has just been told to campaign, or soon will be. */
export const atTransfer: Moment = {
  match: { on: 'observation', kind: 'transferStarted' },
  delayUs: [0, 2_000],
  nthMax: 1,
};

/**
 * A server went by other members: first the leader that changes them. The entry that says so is on few disks.
 */
export const atChange: Moment = {
  match: { on: 'observation', kind: 'membersChanged' },
  delayUs: [0, 200],
  nthMax: 1,
};

/**
 * The same, at any step of a change. Each member tells each of the three steps, and the leader tells it
 * first.
 */
export const inChange: Moment = { ...atChange, delayUs: [0, 2_000], nthMax: 12 };

/** The kinds of observation that the moments above wait for. */
export const aimedObservations = [atTermChange, atVote, atElection, atTransfer, atChange].map(
  ({ match }) => match.kind,
);

/** The observation that a note or a message of a program stands for, if a moment waits for one. */
export function kindOfNote(observation: object): string | undefined {
  const { protocol, shows } = observation as Partial<
    Extract<MessageObservation, { kind: 'raftSent' }> & { protocol: ProtocolNote }
  >;
  const name = (protocol ?? shows?.[0])?.name;
  return name === 'raft.leads' ? 'leaderElected' : name === 'raft.voted' ? 'voted' : undefined;
}

/** Draws the trigger of a moment, armed from `afterUs` on. Always two draws. */
export function drawTrigger(moment: Moment, afterUs: number, random: Random): When {
  const nth = random.between(1, moment.nthMax);
  const delayUs = random.between(moment.delayUs[0], moment.delayUs[1]);
  return { match: moment.match, nth, afterUs, delayUs };
}

/** The earliest time at which an episode can start: exact without a trigger. */
export function earliestUs(when: When): number {
  return 'atUs' in when ? when.atUs : when.afterUs;
}

/** The selector that a target names; `null` for hosts and for the trigger's own host. */
export function selectorOf(target: Target): string | null {
  return 'select' in target && ![MATCHED, SERVER, REQUEST].includes(target.select) ? target.select : null;
}

export function needsRequest({ target }: Pick<Episode, 'target'>): boolean {
  return 'select' in target && target.select === REQUEST;
}

export function waitsForRequest({ when }: Pick<Episode, 'when'>): boolean {
  return 'match' in when && (when.match.on === 'request' || when.match.on === 'statement');
}
