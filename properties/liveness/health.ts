/** Knows which hosts are healthy and can reach each other, and so when the clock of a deadline runs. */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import type { CheckedCount, Handlers, WatchContext } from '../property.ts';
import { Members } from '../raft/members/members.ts';
import type { Deadline } from './obligation.ts';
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

const atStart = { term: 0, leads: 0, commit: 0, stop: '', isDamaged: false, runsSince: 0, memberSince: 0 };

/** What a rule is given to state its deadlines. */
export interface Setting {
  readonly context: WatchContext;
  readonly health: Health;
  readonly checked: CheckedCount;
  /** Since when nothing has held this host up. Infinity: something does. */
  readonly ableSince: (host: number) => number;
  readonly boundUs: number;
}

type Times = Pick<Deadline, 'debtor' | 'fromUs' | 'dueUs'>;

/** The times of a deadline for a member that has owed something since `atUs`. */
export function timesFor(setting: Setting, node: number, atUs: number, boundUs = setting.boundUs): Times {
  const { runsSince, memberSince } = setting.health.server(node);
  const fromUs = Math.max(atUs, setting.ableSince(node), runsSince, memberSince);
  return { debtor: node, fromUs, dueUs: fromUs + boundUs };
}

/** The able server that leads the highest term. */
export function leaderIn({ health, ableSince }: Setting): ServerState | undefined {
  const leaders = health.servers.filter(({ node, leads }) => leads > 0 && ableSince(node) < Infinity);
  return leaders.sort((a, b) => b.leads - a.leads)[0];
}

export class Health {
  /** For messages: `a quorum was`, `all hosts were`. */
  phase = '';
  /** The time of the latest healing, and of the one for all hosts. */
  healedAt = Infinity;
  allHealedAt = Infinity;
  readonly servers: readonly ServerState[];
  readonly #context: WatchContext;
  readonly #byHost: ServerState[] = [];
  readonly #members: Members;
  readonly #readiness: Readiness;
  #healedSince: number[] = [];
  #newestLedTerm = 0;
  /** Since when a majority of the servers has been both healed and ready, in the phase of the quorum. */
  #quorumReadySince = 0;
  /** The hosts of each fault that has not ended, by its episode. */
  readonly #faults = new Map<number, readonly number[]>();
  /** When the last fault ended that hit a server, and the last one of each client. −1: there was none. */
  #serversHitAt = -1;
  readonly #clientHitAt: number[] = [];

  constructor(context: WatchContext) {
    this.#context = context;
    this.#members = Members.of(context);
    this.#readiness = Readiness.of(context);
    this.servers = context.servers.map((node) => this.server(node));
  }

  readonly on: Handlers = {
    healed: (o, e) => this.#healed(o, e),
    faultStarted: ({ episode, targets }) => this.#faults.set(episode, targets),
    faultEnded: ({ episode }, { at }) => this.#faultEnded(episode, at),
    leaderElected: (o, e) => {
      this.server(e.node).leads = o.term;
      this.#newestLedTerm = Math.max(this.#newestLedTerm, o.term);
      this.#noteMembers(e);
    },
    membersChanged: (_o, e) => this.#noteMembers(e),
    readinessTold: (_o, { at }) => this.#countReady(at),
    termChanged: (o, e) => (this.server(e.node).term = o.term),
    steppedDown: (_o, e) => (this.server(e.node).leads = 0),
    // A host with several groups may start its member of this one late, or stop it.
    started: (_o, e) => this.#update(e, { runsSince: Infinity }),
    memberRemoved: (_o, e) => this.#update(e, { leads: 0, runsSince: Infinity }),
    crashed: (_o, e) => this.#update(e, { leads: 0, runsSince: Infinity }),
    stopped: (o, e) => this.#update(e, { leads: 0, runsSince: Infinity, stop: o.code }),
    recovered: (o, e) => {
      this.#update(e, { leads: 0, runsSince: e.at, stop: '', commit: 0, term: o.term });
      // A server that an error of its disk has stopped may come back after the end of that fault.
      if (e.boot > 1) this.#serversHitAt = e.at;
    },
    damaged: (_o, e) => (this.server(e.node).isDamaged = true),
    committed: (o, e) => (this.server(e.node).commit = o.index),
    snapshotRestored: (o, e) => (this.server(e.node).commit = o.index),
  };

  server(node: number): ServerState {
    this.#byHost[node] ??= { node, ...atStart };
    return this.#byHost[node];
  }

  /**
   * Infinity: it is not healed. Hosts of the healed quorum keep their time when all are healed. A quorum with
   * servers that are not ready is none, because they may need the others to recover.
   */
  readonly healedSince = (host: number): number =>
    Math.max(this.#healedSince[host] ?? Infinity, this.#quorumReadySince);

  isHealed(host: number): boolean {
    return this.healedSince(host) !== Infinity;
  }

  /** Since when no fault has hit this host or any server. Infinity: one does. −1: there has been none. */
  calmSince(host: number): number {
    for (const hosts of this.#faults.values())
      if (this.#hitsServers(hosts) || hosts.includes(host)) return Infinity;
    return Math.max(this.#serversHitAt, this.#clientHitAt[host] ?? -1);
  }

  /** Such a server has lost its term and vote to disk damage, and may not take part any more. */
  isGone(node: number): boolean {
    const { stop, isDamaged } = this.server(node);
    return stop === 'IDENTITY_LOST' && isDamaged;
  }

  /** The members, as the server sees them that knows of most commits. */
  members(): readonly ServerState[] {
    const newest = this.servers.reduce((best, one) => (one.commit > best.commit ? one : best));
    return this.servers.filter(({ node }) => this.#members.isMember(newest.node, node));
  }

  #update({ node }: Envelope, fields: Partial<ServerState>): void {
    Object.assign(this.server(node), fields);
  }

  /** A fault without hosts is one of the whole network. */
  #hitsServers(hosts: readonly number[]): boolean {
    const { servers, firstClient = servers.length } = this.#context;
    return hosts.length === 0 || hosts.some((host) => host < firstClient);
  }

  #faultEnded(episode: number, at: number): void {
    const hosts = this.#faults.get(episode) ?? [];
    if (this.#hitsServers(hosts)) this.#serversHitAt = at;
    else for (const host of hosts) this.#clientHitAt[host] = at;
    this.#faults.delete(episode);
  }

  #healed({ phase, hosts }: ObservationOf<'healed'>, { at }: Envelope): void {
    this.phase = phase === 'all' ? 'all hosts were' : 'a quorum was';
    this.healedAt = at;
    if (phase === 'all') {
      this.allHealedAt = at;
      for (const episode of this.#faults.keys()) this.#faultEnded(episode, at);
    }
    const since: number[] = [];
    for (const host of hosts) since[host] = Math.min(at, this.healedSince(host));
    this.#healedSince = since;
    this.#quorumReadySince = 0;
    this.#countReady(at);
  }

  #countReady(at: number): void {
    if (this.healedAt === this.allHealedAt || !this.#readiness.isReported) return;
    const { notReady } = this.#readiness;
    const ready = this.servers.filter(({ node }) => node in this.#healedSince && !notReady.has(node));
    const isMajority = ready.length > this.servers.length / 2;
    this.#quorumReadySince = isMajority ? Math.min(at, this.#quorumReadySince) : Infinity;
  }

  #noteMembers({ node, at }: Envelope): void {
    const { leads } = this.server(node);
    if (leads === 0 || leads < this.#newestLedTerm) return;
    for (const one of this.servers)
      one.memberSince = this.#members.isMember(node, one.node) ? Math.min(at, one.memberSince) : Infinity;
  }
}
