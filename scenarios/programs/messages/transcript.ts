/** Follows the messages of one Raft group, in the order in which they are sent and read. */
import type { FallenTerm, RaftMessage } from '../../../core/observe-messages.ts';
import { Breaches } from './breaches.ts';
import { Elections } from './elections.ts';
import { heardAs, noProof, type Heard, type Hop, type Proof } from './heard.ts';
import type { Numbering } from './numbering.ts';
import { OpenRequests, type Asked } from './open-requests.ts';
import type { FormOf, PaperForm } from './paper-form.ts';
import { Replication } from './replication.ts';
import { Terms } from './terms.ts';
import type { Unreadable } from './unreadable.ts';

export interface Sending extends Hop {
  readonly exchange: string | null;
  readonly server: { readonly host: number; readonly port: number };
}

export interface Transcribed extends Required<Proof> {
  readonly message: RaftMessage;
  readonly fall: FallenTerm | null;
  /** Call it each time that the receiver reads the message. @param boot the number of the receiver's start */
  read(boot: number): void;
}

type Request = Asked & { readonly heard: Heard; readonly channel: string };
type Understood = { readonly heard: Heard; readonly proof: Proof; readonly fall?: FallenTerm | null };

export class Transcript {
  readonly #numbering: Numbering;
  readonly #unreadable: Unreadable;
  readonly #replication: Replication;
  readonly #elections: Elections;
  readonly #breaches: Breaches;
  readonly #terms = new Terms();
  /** By sender, receiver, and the receiver's start. */
  readonly #open = new Map<string, OpenRequests<Request>>();
  /** By term and the leader that a message names: the host that sent the first one. */
  readonly #leaders = new Map<string, number>();
  /** Whether a follower has refused a heartbeat of its own term. Then one that it accepts shows its log. */
  #checksHeartbeats = false;

  constructor(nameOf: (host: number) => string, numbering: Numbering, unreadable: Unreadable) {
    this.#numbering = numbering;
    this.#unreadable = unreadable;
    this.#replication = new Replication(numbering);
    this.#elections = new Elections(nameOf);
    this.#breaches = new Breaches(nameOf);
  }

  /** Null if the message says nothing about its sender. */
  sent(sending: Sending, form: PaperForm): Transcribed | null {
    const understood = this.#understood(sending, form);
    if (understood === null) return null;
    const { heard, proof } = understood;
    this.#breaches.sent(heard);
    const { mayBeOfSeveralGroups } = this.#elections;
    const doubt = mayBeOfSeveralGroups ? 'groups' : (proof.doubt ?? null);
    // The vote or the acknowledgement that a majority lacks may be in a message that could not be read.
    const lacksMajority = proof.breach?.rule === 'no-majority' || proof.breach?.rule === 'early-commit';
    const mayBeMissed = lacksMajority && this.#unreadable.failures.size > 0;
    const breach = mayBeOfSeveralGroups || mayBeMissed ? null : (proof.breach ?? null);
    const read = (boot: number): void => {
      this.#breaches.got(heard);
      this.#terms.got(heard, boot);
      if (form.type !== 'Reply')
        this.#openAt(heard.from, heard.to, boot).add(requestOf(heard, form, sending.exchange));
    };
    const fall = mayBeOfSeveralGroups ? null : (understood.fall ?? null);
    return { message: heard.message, shows: proof.shows, doubt, breach, fall, read };
  }

  /** An unknown message may bring entries, as a snapshot in a form of its own does. */
  sentUnknown(to: number): void {
    this.#replication.mayGetEntries(to, Infinity);
  }

  #understood(sending: Sending, form: PaperForm): Understood | null {
    if (form.type === 'Reply') return this.#reply(sending, form);
    const { term, group } = form;
    if (form.type === 'RequestVote') {
      const { type, isPreVote, lastIndex, lastTerm } = form;
      const heard = heardAs(sending, { type, term, group, isPreVote, lastIndex, lastTerm });
      const proof = this.#elections.asked(heard, form.channel, sending.server, form.mayPrecedeOwnVote);
      if (!isPreVote && this.#elections.isWinning(form.channel)) this.#terms.shows(heard);
      return { heard, proof: { ...proof, breach: this.#breaches.asks(heard) } };
    }
    // A replica may pass on what its leader has sent, or hand a client's command to its leader.
    const first =
      form.leader === null
        ? sending.from
        : this.#leaders.getOrInsertComputed(`${term} ${form.leader}`, () => sending.from);
    if (first !== sending.from || (isBare(form) && !this.#elections.hasCampaigned(sending.from, term))) {
      this.sentUnknown(sending.to);
      return null;
    }
    if (form.type === 'AppendEntries') return this.#appendEntries(sending, form);
    this.#replication.mayGetEntries(sending.to, form.lastIndex + 1);
    const { type, lastIndex, part } = form;
    const heard = heardAs(sending, { type, term, group, lastIndex, ...(part !== undefined && { part }) });
    return { heard, proof: this.#leadership(heard) };
  }

  #leadership(heard: Heard<'AppendEntries' | 'InstallSnapshot'>): Proof {
    if (!this.#elections.leads(heard)) return noProof;
    this.#terms.shows(heard);
    const { term, group } = heard.message;
    return { shows: [{ name: 'raft.leads', group, term }], breach: this.#breaches.leads(heard) };
  }

  #appendEntries(sending: Sending, form: FormOf<'AppendEntries'>): Understood {
    const { type, term, group, prevIndex, prevTerm, commit } = form;
    const entries = this.#numbering.placed(form);
    if (entries.length < form.entries.length) this.sentUnknown(sending.to);
    const heard = heardAs(sending, { type, term, group, prevIndex, prevTerm, entries, commit });
    const leadership = this.#leadership(heard);
    if (form.mayOutliveTerm === true && this.#breaches.isOutdated(heard)) {
      if (entries.length > 0) this.sentUnknown(sending.to);
      return { heard, proof: leadership };
    }
    const log = this.#replication.appends(heard);
    const last = this.#replication.lastEntryOf(heard);
    if (last !== undefined) this.#breaches.holds(heard, last);
    const committed = commit === null || prevIndex === null ? null : this.#numbering.lastCommitted(commit);
    const ofCommit =
      committed === null || !this.#numbering.mayBeEntry(committed)
        ? null
        : this.#breaches.commits(heard, committed, this.#replication.termAt(heard, committed));
    const shows = [...leadership.shows, ...log.shows];
    const doubt = this.#numbering.isUnclear === true ? 'indexes' : (log.doubt ?? null);
    return { heard, proof: { shows, doubt, breach: leadership.breach ?? ofCommit } };
  }

  #reply(sending: Sending, form: FormOf<'Reply'>): Understood | null {
    const { request, among, earliest } = this.#openAt(sending.to, sending.from, sending.boot).take(
      form,
      sending.exchange,
      this.#unreadable.mayBeAnsweredBy(sending, form.term),
    );
    const likely = among[0]?.type;
    const type = likely !== undefined && among.every((one) => one.type === likely) ? likely : form.answers;
    // A refusal states the term of its sender. A vote or an acknowledgement holds for that of its request.
    const term = (form.isYes ? request?.term : null) ?? form.term ?? request?.term;
    if (term === undefined) return null;
    const { group } = among[0]?.heard.message ?? form;
    if (type === 'RequestVote') {
      const isPreVote = form.isPreVote || among.some((one) => one.isPreVote);
      const heard = heardAs(sending, { type: 'VoteReply', term, group, isPreVote, isGranted: form.isYes });
      const isReal = !isPreVote && request !== null && this.#elections.isWinning(request.channel);
      const fall = isReal ? this.#fallIn(heard, earliest, form) : null;
      return { heard, proof: form.isYes ? this.#vote(heard, request, among) : noProof, fall };
    }
    if (type !== 'AppendEntries') return null;
    // An acknowledgement may say that it has fewer entries than the request had.
    const atMost = form.isYes ? (form.matchIndex ?? Infinity) : Infinity;
    const upTo = request?.upTo == null || atMost < request.upTo ? null : request.upTo;
    const heard = heardAs(sending, { type: 'AppendReply', term, group, isSuccess: form.isYes, upTo });
    const asked = among.filter((one) => one.type === type).map((one) => one.heard as Heard<'AppendEntries'>);
    const fall = request && this.#fallIn(heard, earliest, form);
    if (form.isYes) return { heard, proof: this.#acknowledgement(heard, asked), fall };
    this.#checksHeartbeats ||= request?.term === term && asked[0]?.message.entries.length === 0;
    return { heard, proof: noProof, fall };
  }

  #fallIn(reply: Heard, earliest: Request | undefined, { term, isYes }: FormOf<'Reply'>): FallenTerm | null {
    if (isYes) this.#terms.shows(reply);
    return earliest === undefined ? null : this.#terms.fallIn(earliest.heard, term, isYes);
  }

  #vote(vote: Heard<'VoteReply'>, request: Request | null, among: readonly Request[]): Proof {
    const breach = this.#breaches.grants(vote, (request?.heard ?? null) as Heard<'RequestVote'> | null);
    const [channel, other] = new Set(among.map((one) => one.channel));
    if (channel === undefined || other !== undefined) return noProof;
    const proof = this.#elections.granted(vote, channel);
    return { ...proof, breach: proof.breach ?? (proof.shows.length > 0 ? breach : null) };
  }

  /** @param asked the requests that it may answer */
  #acknowledgement(reply: Heard<'AppendReply'>, asked: readonly Heard<'AppendEntries'>[]): Proof {
    const [request] = asked;
    if (request === undefined) return noProof;
    const atMost = Math.max(...asked.map(({ message }) => upToOf(message) ?? Infinity));
    this.#breaches.acknowledges(reply, atMost, (index) => this.#replication.termAt(request, index));
    if (reply.message.upTo === null) return noProof;
    const last = this.#replication.lastEntryOf(request);
    if (last !== undefined && (this.#checksHeartbeats || this.#replication.hasEntries(request)))
      this.#breaches.holds(reply, last);
    const proof = this.#replication.acknowledges(reply, request);
    return this.#numbering.isUnclear === true ? { shows: proof.shows, doubt: 'indexes' } : proof;
  }

  #openAt(asker: number, receiver: number, boot: number): OpenRequests<Request> {
    return this.#open.getOrInsertComputed(`${asker} ${receiver} ${boot}`, () => new OpenRequests());
  }
}

/** Whether it has nothing that only a leader would send. */
function isBare(form: FormOf<'AppendEntries' | 'InstallSnapshot'>): boolean {
  return form.type === 'AppendEntries' && (form.leader ?? form.prevIndex ?? form.commit) === null;
}

function upToOf(message: RaftMessage): number | null {
  if (message.type !== 'AppendEntries' || message.prevIndex === null) return null;
  return message.entries.at(-1)?.index ?? message.prevIndex;
}

function requestOf(
  heard: Heard,
  form: Exclude<PaperForm, { type: 'Reply' }>,
  exchange: string | null,
): Request {
  const { type, term, ids } = form;
  const vote = type === 'RequestVote' ? form : { isPreVote: false, channel: '' };
  const { isPreVote, channel } = vote;
  return {
    type,
    term,
    ids,
    isPreVote,
    channel,
    upTo: upToOf(heard.message),
    exchange,
    heard,
  };
}
