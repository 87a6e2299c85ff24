/**
 * Finds the leaders of one Raft group of programs that had no majority of votes. It checks after the run,
 * because only then is it known whose votes can be seen at all, and whether a note was merely late.
 */
import type { RaftMessage } from '../../../core/observe-messages.ts';
import { listed } from '../../listed.ts';
import { LATE_US } from '../../from-notes/lateness.ts';
import { noteEvidence, type Noted } from '../../from-notes/notes.ts';
import type { NearMiss } from './near-miss.ts';

interface Campaign {
  readonly sinceUs: number;
  readonly voters: Set<number>;
  /** The receivers of its RequestVote messages. They are the members that the candidate knows. */
  readonly asked: Set<number>;
}

class Replica {
  /** How it has shown a vote for another replica, at any time of the run. A message is never late. */
  showsVotes: 'by-messages' | 'by-notes' | null = null;
  /** By term. */
  readonly notedVotes = new Map<number, Noted<'raft.voted'>>();
  /** By the number of its start: when that began, and when it last made a note. */
  readonly lives = new Map<number, { readonly fromUs: number; toUs: number }>();
  highestEntryTerm = 0;
}

interface Count {
  readonly election: Noted<'raft.leads'>;
  readonly seq: number;
  readonly campaign: Campaign;
  /** The other members that certainly did not vote for the leader. */
  readonly against: readonly number[];
  readonly members: number;
}

export class ProgramVotes {
  readonly #nameOf: (host: number) => string;
  readonly #replicas = new Map<number, Replica>();
  /** By candidate and term. */
  readonly #campaigns = new Map<string, Campaign>();
  readonly #elections = new Map<string, { readonly election: Noted<'raft.leads'>; readonly seq: number }>();
  /** Set if a vote names its candidate by something else than a host, such as an address or a number. */
  #hasOwnNames = false;
  readonly #hostNames: readonly string[];

  constructor(hostNames: readonly string[]) {
    this.#hostNames = hostNames;
    this.#nameOf = (host) => hostNames[host]!;
  }

  get misses(): readonly NearMiss[] {
    const counts = [...this.#elections.values()].map((one) => this.#count(one.election, one.seq));
    const short = counts.filter(({ against, members }) => 2 * against.length >= members);
    // If no leader has a majority, the program probably numbers its terms or names its votes in another way.
    if (short.length === counts.length) return [];
    // While members change, a quorum of the old and the new ones may be only half of all. Notes do not
    // show such a change.
    const isFixed = new Set(counts.map(askedIn).filter((asked) => asked !== null)).size === 1;
    return short.map((count) => this.#missOf(count, isFixed || count.against.length === count.members - 1));
  }

  /** A note, or a fact that a message shows. */
  hear(note: Noted, seq: number): void {
    const { node, at } = note;
    const replica = this.#replicaOf(node);
    if (note.name === 'raft.leads')
      this.#elections.getOrInsertComputed(`${node} ${note.term}`, () => ({ election: note, seq }));
    if (note.name === 'raft.appended')
      replica.highestEntryTerm = Math.max(replica.highestEntryTerm, note.entries.at(-1)?.term ?? 0);
    if (note.shownBy !== undefined) return;
    replica.lives.getOrInsertComputed(note.boot, () => ({ fromUs: at, toUs: at })).toUs = at;
    if (note.name !== 'raft.voted') return;
    const candidate = this.#hostNames.indexOf(note.candidate);
    this.#hasOwnNames ||= candidate < 0;
    replica.notedVotes.set(note.term, note);
    this.#campaignOf(candidate, note.term, at).voters.add(node);
    if (candidate !== node) replica.showsVotes ??= 'by-notes';
  }

  /** A pre-vote counts as a vote, because the reply to one cannot always be told from a real vote. */
  sent(from: number, to: number, message: RaftMessage, atUs: number): void {
    if (message.type === 'RequestVote') this.#campaignOf(from, message.term, atUs).asked.add(to);
    if (message.type !== 'VoteReply' || !message.isGranted) return;
    this.#campaignOf(to, message.term, atUs).voters.add(from);
    if (!message.isPreVote) this.#replicaOf(from).showsVotes = 'by-messages';
  }

  #replicaOf(host: number): Replica {
    return this.#replicas.getOrInsertComputed(host, () => new Replica());
  }

  #campaignOf(candidate: number, term: number, atUs: number): Campaign {
    const begun = (): Campaign => ({ sinceUs: atUs, voters: new Set(), asked: new Set() });
    return this.#campaigns.getOrInsertComputed(`${candidate} ${term}`, begun);
  }

  #count(election: Noted<'raft.leads'>, seq: number): Count {
    const { node: leader, term, at } = election;
    const campaign = this.#campaignOf(leader, term, at);
    const others = [...new Set([...this.#replicas.keys(), ...campaign.asked])].filter(
      (host) => host !== leader,
    );
    const mayHaveVoted = (host: number): boolean =>
      campaign.voters.has(host) || !this.#wouldShowVote(this.#replicaOf(host), campaign, election);
    const against = others.filter((host) => !mayHaveVoted(host) && this.#isMember(host, campaign, term));
    return {
      election,
      seq,
      campaign,
      against,
      members: 1 + against.length + others.filter(mayHaveVoted).length,
    };
  }

  #wouldShowVote(replica: Replica, { sinceUs }: Campaign, { term, at }: Noted<'raft.leads'>): boolean {
    if (replica.showsVotes !== 'by-notes') return replica.showsVotes !== null;
    if (this.#hasOwnNames) return false;
    // A crash may come between a vote and its note.
    const hasLivedOn = [...replica.lives.values()].some(
      (life) => life.fromUs <= sinceUs && life.toUs >= at + LATE_US,
    );
    return replica.notedVotes.has(term) || hasLivedOn;
  }

  /** Without messages, a member is one that has voted by this term, and that gets entries from then on. */
  #isMember(host: number, { asked }: Campaign, term: number): boolean {
    if (asked.size > 0) return asked.has(host);
    const { notedVotes, highestEntryTerm } = this.#replicaOf(host);
    const terms = [...notedVotes.keys()];
    const staysOn =
      highestEntryTerm >= term || terms.some((one) => one >= term && this.#hasVotedForOther(host, one));
    return staysOn && terms.some((one) => one <= term);
  }

  #hasVotedForOther(host: number, term: number): boolean {
    return this.#replicaOf(host).notedVotes.get(term)?.candidate !== this.#nameOf(host);
  }

  #missOf({ election, seq, campaign, against }: Count, isCertain: boolean): NearMiss {
    const { node: leader, term, at } = election;
    const otherVotes = against.flatMap((host) => this.#replicaOf(host).notedVotes.get(term) ?? []);
    return {
      kind: 'won-without-votes',
      atUs: at,
      seq,
      sinceUs: campaign.sinceUs,
      leader,
      message: `${this.#nameOf(leader)} became leader of term ${term} without a majority: ${listed(against.map(this.#nameOf))} did not vote for it in that term.`,
      about: { term },
      evidence: [...otherVotes.filter((vote) => vote.at <= at), election].map(noteEvidence),
      isCertain,
    };
  }
}

/** The candidate and those that it has asked, as a text. Null if its requests were not heard. */
function askedIn({ election, campaign: { asked } }: Count): string | null {
  return asked.size === 0 ? null : [election.node, ...asked].sort((a, b) => a - b).join();
}
