/** What all rules of `progress` need to know: which hosts are healed, who leads, and who is a member. */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import type { Watch, WatchContext } from '../property.ts';
import { Members } from '../raft/members/members.ts';
import { Readiness } from './readiness.ts';

export interface ServerState {
  readonly node: number;
  term: number;
  /** The term that it leads; 0: none. */
  leads: number;
  commit: number;
  /** Why it has stopped until its next start; '': it has not. */
  stop: string;
  isDamaged: boolean;
  /** Infinity while it is down or has stopped. */
  runsSince: number;
  /** As the newest leader sees the group. Infinity: it is no member. */
  memberSince: number;
}

export class HealedGroup {
  /** For messages: `a quorum was`, `all hosts were`. */
  phase = '';
  /** The time of the latest healing. */
  healedAt = Infinity;
  readonly servers: readonly ServerState[];
  readonly #byHost: ServerState[] = [];
  readonly #members: Members;
  #healedSince: number[] = [];
  #newestLedTerm = 0;
  #isQuorumPhase = false;
  /** Since when a majority of the servers has been both healed and ready, in the phase of the quorum. */
  #quorumReadySince = 0;
  readonly #readiness: Readiness;

  constructor(context: WatchContext) {
    this.#members = Members.of(context);
    this.#readiness = Readiness.of(context);
    this.servers = context.servers.map((node) => this.server(node));
  }

  readonly on: Watch['on'] = {
    healed: (o, e) => this.#healed(o, e),
    leaderElected: (o, e) => {
      this.server(e.node).leads = o.term;
      this.#newestLedTerm = Math.max(this.#newestLedTerm, o.term);
      this.#noteMembers(e);
    },
    membersChanged: (_o, e) => this.#noteMembers(e),
    readinessTold: (_o, { at }) => this.#countReady(at),
    termChanged: (o, e) => (this.server(e.node).term = o.term),
    steppedDown: (_o, e) => (this.server(e.node).leads = 0),
    crashed: (_o, e) => this.#update(e, { leads: 0, runsSince: Infinity }),
    stopped: (o, e) => this.#update(e, { leads: 0, runsSince: Infinity, stop: o.code }),
    recovered: (o, e) => this.#update(e, { leads: 0, runsSince: e.at, stop: '', commit: 0, term: o.term }),
    damaged: (_o, e) => (this.server(e.node).isDamaged = true),
    committed: (o, e) => (this.server(e.node).commit = o.index),
    snapshotRestored: (o, e) => (this.server(e.node).commit = o.index),
  };

  server(node: number): ServerState {
    this.#byHost[node] ??= {
      node,
      term: 0,
      leads: 0,
      commit: 0,
      stop: '',
      isDamaged: false,
      runsSince: 0,
      memberSince: 0,
    };
    return this.#byHost[node];
  }

  /**
   * Infinity: it is not healed. Hosts of the healed quorum keep their time when all are healed. A quorum with
   * servers that are not ready is none, because they may need the others to recover.
   */
  healedSince(host: number): number {
    return Math.max(this.#healedSince[host] ?? Infinity, this.#quorumReadySince);
  }

  isHealed(host: number): boolean {
    return this.healedSince(host) !== Infinity;
  }

  /** Since when a server has been a healed member that runs; Infinity: it is none. */
  healthySince(node: number): number {
    const { runsSince, memberSince } = this.server(node);
    return Math.max(this.healedSince(node), runsSince, memberSince);
  }

  /** Such a server has lost its term and vote to disk damage, and may not take part any more. */
  isGone(node: number): boolean {
    const { stop, isDamaged } = this.server(node);
    return stop === 'IDENTITY_LOST' && isDamaged;
  }

  /** The healed server that leads the highest term. */
  leader(): ServerState | undefined {
    const leaders = this.servers.filter(({ node, leads }) => leads > 0 && this.isHealed(node));
    return leaders.sort((a, b) => b.leads - a.leads)[0];
  }

  /** The members, as the server sees them that knows of most commits. */
  members(): readonly ServerState[] {
    const newest = this.servers.reduce((best, one) => (one.commit > best.commit ? one : best));
    return this.servers.filter(({ node }) => this.#members.isMember(newest.node, node));
  }

  #update({ node }: Envelope, fields: Partial<ServerState>): void {
    Object.assign(this.server(node), fields);
  }

  #healed({ phase, hosts }: ObservationOf<'healed'>, { at }: Envelope): void {
    this.phase = phase === 'all' ? 'all hosts were' : 'a quorum was';
    this.healedAt = at;
    const since: number[] = [];
    for (const host of hosts) since[host] = Math.min(at, this.healedSince(host));
    this.#healedSince = since;
    this.#isQuorumPhase = phase === 'quorum';
    this.#quorumReadySince = 0;
    this.#countReady(at);
  }

  #countReady(at: number): void {
    if (!this.#isQuorumPhase || !this.#readiness.isTold) return;
    const ready = this.servers.filter(
      ({ node }) => node in this.#healedSince && this.#readiness.isReady(node),
    );
    this.#quorumReadySince =
      ready.length > this.servers.length / 2 ? Math.min(at, this.#quorumReadySince) : Infinity;
  }

  #noteMembers({ node, at }: Envelope): void {
    const { leads } = this.server(node);
    if (leads === 0 || leads < this.#newestLedTerm) return;
    for (const one of this.servers)
      one.memberSince = this.#members.isMember(node, one.node) ? Math.min(at, one.memberSince) : Infinity;
  }
}
