/**
 * Works out from the messages of elections who has voted for whom, and who leads.
 *
 * A pre-vote binds nobody, and it may be marked in a way that Stormglass does not know. So a request counts
 * as real only once a replica has become leader after requests of the same channel. If elections are won on
 * two channels, they are probably those of two Raft groups.
 */
import { noProof, type Heard, type Proof } from './heard.ts';

export class Elections {
  /** By voter: the channels on which a later leader has last asked it. */
  readonly #winningChannels = new Map<number, Set<string>>();
  /** By candidate and term, then by voter: the channel of its last request. */
  readonly #lastAsked = new Map<string, Map<number, string>>();
  /** By host: the ports at which it serves elections. */
  readonly #ports = new Map<number, Set<number>>();
  /** By voter and term. Retries and requests to other replicas prove nothing new, so they are left out. */
  readonly #votes = new Map<string, { candidate: number; channel: string; number: number }[]>();
  readonly #leaderships = new Set<string>();
  mayBeOfSeveralGroups = false;
  readonly #nameOf: (host: number) => string;

  constructor(nameOf: (host: number) => string) {
    this.#nameOf = nameOf;
  }

  asked(
    request: Heard<'RequestVote'>,
    channel: string,
    server: { host: number; port: number },
    mayPrecedeOwnVote = false,
  ): Proof {
    const { from, to, message } = request;
    if (message.isPreVote) return noProof;
    const ports = this.#ports.getOrInsertComputed(server.host, () => new Set()).add(server.port);
    this.mayBeOfSeveralGroups ||= ports.size > 1;
    this.#lastAsked.getOrInsertComputed(`${from} ${message.term}`, () => new Map()).set(to, channel);
    return mayPrecedeOwnVote ? noProof : this.#voted(request, from, channel, to);
  }

  /** @param channel of its request */
  granted(vote: Heard<'VoteReply'>, channel: string): Proof {
    return vote.message.isPreVote ? noProof : this.#voted(vote, vote.to, channel, vote.from);
  }

  hasCampaigned(host: number, term: number): boolean {
    return this.#lastAsked.has(`${host} ${term}`);
  }

  /** @returns whether this is the first sign of that leadership */
  leads({ from, boot, message: { term } }: Heard): boolean {
    const leadership = `${from} ${boot} ${term}`;
    if (this.#leaderships.has(leadership)) return false;
    this.#leaderships.add(leadership);
    for (const [voter, channel] of this.#lastAsked.get(`${from} ${term}`) ?? []) {
      const channels = this.#winningChannels.getOrInsertComputed(voter, () => new Set()).add(channel);
      this.mayBeOfSeveralGroups ||= channels.size > 1;
    }
    return true;
  }

  /** Whether a replica has become leader after requests of this channel, so that they are no pre-votes. */
  isWinning(channel: string): boolean {
    return [...this.#winningChannels.values()].some((channels) => channels.has(channel));
  }

  /** @param asked the replica to which the request went */
  #voted(heard: Heard, candidate: number, channel: string, asked: number): Proof {
    const { from, number, message } = heard;
    const { term, group } = message;
    if (!this.isWinning(channel) && this.#winningChannels.has(asked)) return noProof;
    const votes = this.#votes.getOrInsertComputed(`${from} ${term}`, () => []);
    if (votes.some((one) => one.candidate === candidate && one.channel === channel)) return noProof;
    const other = votes.findLast((one) => one.candidate !== candidate);
    votes.push({ candidate, channel, number });
    const shows = [{ name: 'raft.voted', group, term, candidate: this.#nameOf(candidate) }] as const;
    if (!votes.every((one) => this.isWinning(one.channel))) return { shows, doubt: 'pre-vote' };
    if (other === undefined || candidate === from) return { shows };
    const words = `it has voted for ${other.candidate === from ? 'itself' : this.#nameOf(other.candidate)} in this term already`;
    return { shows, breach: { rule: 'second-vote', words, entries: null, because: [other.number] } };
  }
}
