/**
 * The part of a host that operators talk to, and that watches its replica: status, backups, the hand-over of
 * leadership, a lost quorum, a state that differs, and a removal.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { noBytes } from '../../bytes.ts';
import type { ClientMessage, Refusal, ReplyMessage } from '../../client-messages.ts';
import { levels, ownLevel } from '../../level.ts';
import { isKnown, isMember, listOfMembers, membersOfList, peersOf } from '../../raft/members.ts';
import type { Members } from '../../raft/members.ts';
import type { RaftTimings } from '../../raft/options.ts';
import { isVoter, votersOf } from '../../raft/quorum.ts';
import type { Replica } from '../../replica/replica.ts';
import { systemClock } from '../clock.ts';
import type { SlowCall } from '../calls/time-limit.ts';
import type { Ban } from '../folder/folder-bans.ts';
import type { Caller } from '../network/listener.ts';
import { proves } from '../network/secret.ts';
import type { ReplicaStatus } from '../running-replica.ts';
import { chunksOf } from './backup-file.ts';
import { Contacts } from './contacts.ts';
import { showDigest } from './digests.ts';
import type { Log } from '../log-to.ts';
import { HeldRequests } from './held-requests.ts';
import { ownerOnlyClaim } from './messages.ts';
import type { AdminMessage } from './messages.ts';
import { anyRead, Questions } from './questions.ts';
import { QuorumWatch } from './quorum-watch.ts';
import { isRemoved } from './removal.ts';
import { StateCheck } from './state-check.ts';

/** The time between two comparisons of states. */
const tickMs = 500;
/** A removed replica goes on for so long, so that its clients get their answers and learn the new members. */
const lingerMs = 2_000;
/** How long a health check waits for a read. */
const readyMs = 1_000;
/** How long a backup waits until this replica has all acknowledged writes. */
const catchUpMs = 5_000;
/** A hand-over takes at most so long, whatever the timings are. */
const handOverMs = 5_000;
/** A leader tries to hand over for at most this many election timeouts. */
const handOverElections = 4;

/** The functions of a host that `Admin` uses. */
export interface AdminHost {
  readonly id: number;
  readonly boot: number;
  readonly cluster: string;
  readonly timings: RaftTimings;
  readonly log: Log;
  readonly machineFile: string | undefined;
  replica(): Replica;
  /** Runs a function as one event of the host. */
  event(react: () => void): void;
  /** Sends to a replica or a client. Only during an event. */
  send(to: number, message: AdminMessage): void;
  /** Gives the replica a request of the host itself. The answer comes through `Admin.answered`. */
  request(message: ClientMessage): void;
  levelOf(id: number): number | null;
  isConnected(id: number): boolean;
  met(): readonly number[];
  clients(): number;
  admits(): NonNullable<ReplicaStatus['admits']>;
  /** Demands the user's secret from now on, also of those who are connected. */
  admitOwnerOnly(): void;
  /** The format of the replica's folder (data-folder.ts). */
  format(): number;
  /** Ends the replica for good. */
  ban(ban: Ban): void;
  slowCall(from: number, message: SlowCall): void;
}

/** Older releases compare no digests, and a newer one may compute them in another way. */
function hasOwnDigests(level: number | null): boolean {
  return level !== null && level >= levels.fleets && level <= ownLevel;
}

export class Admin {
  readonly contacts = new Contacts();
  readonly held = new HeldRequests();
  readonly states: StateCheck;
  readonly #host: AdminHost;
  readonly #quorum: QuorumWatch;
  readonly #requests = new Questions<number, ReplyMessage | Refusal>();
  #lastAttempt = 0;
  /** Backups under way, by client; `null` while this replica catches up. */
  readonly #backups = new Map<number, Iterator<Uint8Array, void> | null>();
  #ticker: NodeJS.Timeout | undefined;
  /** The entry that removed this replica, and when it learnt that. */
  #removal: { readonly index: number; readonly atMs: number } | null = null;

  constructor(host: AdminHost) {
    this.#host = host;
    this.states = new StateCheck(host.id, {
      members: () => host.replica().members,
      ask: (index) => {
        const peers = peersOf(host.replica().members, host.id).filter((id) =>
          hasOwnDigests(host.levelOf(id)),
        );
        for (const id of peers) host.send(id, { type: 'compare', index });
      },
      outvoted: (text) => host.ban({ code: 'STATE_DIFFERS', text }),
      log: host.log,
    });
    this.#quorum = new QuorumWatch(Math.ceil((2 * host.timings.electionMaxUs) / 1_000), {
      silentSince: (atUs) => this.#otherVoters().filter((id) => !this.contacts.wasHeardSince(id, atUs)),
      log: (level, line) => {
        if (this.#removal === null) host.log(level, line);
      },
    });
  }

  start(): void {
    this.#ticker = setInterval(() => this.#host.event(() => this.#tick()), tickMs);
    this.#quorum.start();
  }

  stop(): void {
    clearInterval(this.#ticker);
    this.#quorum.stop();
    this.#requests.close();
  }

  afterEvent(hasLeader: boolean): void {
    this.#quorum.see(hasLeader);
  }

  #tick(): void {
    const replica = this.#host.replica();
    this.#heedMembers(replica.committedMembers);
    if (this.#removal === null) return this.states.tick();
    // A leader that was removed hands over its leadership first (core/raft/changing.ts).
    if (replica.leader === this.#host.id || performance.now() - this.#removal.atMs < lingerMs) return;
    this.#host.ban({ code: 'REMOVED', text: `entry ${this.#removal.index} of its log` });
  }

  #heedMembers(committed: Members): void {
    if (this.#removal !== null || !isRemoved(this.#host.id, this.#host.replica().members, committed)) return;
    this.#removal = { index: committed.since, atMs: performance.now() };
    this.#host.log('info', `the group has removed this replica; it ends in ${lingerMs / 1_000} s`);
  }

  /** Handles a message of another replica, during an event. */
  ofPeer(from: number, message: AdminMessage): void {
    if (message.type === 'digest') this.states.answered(from, message.index, message.digest);
    else if (message.type === 'slowCall') this.#host.slowCall(from, message);
    else if (message.type === 'notMember') this.#heedMembers(membersOfList(message.members));
    else if (message.type === 'compare') {
      const members = this.#host.replica().committedMembers;
      if (isMember(members, from) || !isKnown(members)) this.#sendDigest(from, message.index);
      else this.#host.send(from, { type: 'notMember', members: listOfMembers(members) });
    }
  }

  /** Handles a message of a client, during an event. */
  ofClient(from: number, caller: Caller, message: AdminMessage): void {
    if (message.type === 'status') this.#host.send(from, { type: 'report', status: this.status() });
    else if (message.type === 'compare') this.#sendDigest(from, message.index);
    else if (message.type === 'backup') this.#backUp(from, caller);
    else if (message.type === 'ownerOnly') {
      const isSame = proves(message.proof, ownerOnlyClaim);
      if (isSame && !message.isTrial) this.#host.admitOwnerOnly();
      else this.#host.send(from, { type: isSame ? 'sameSecret' : 'otherSecret' });
    }
  }

  clientLeft(client: number): void {
    this.#backups.delete(client);
  }

  #sendDigest(to: number, index: number): void {
    this.#host.send(to, { type: 'digest', index, digest: this.states.ring.at(index) });
  }

  #backUp(client: number, caller: Caller): void {
    if (!caller.isOperator) {
      caller.complain('a client was refused: NOT_OPERATOR: it asked for a backup');
      this.#host.send(client, { type: 'noBackup', code: 'NOT_OPERATOR' });
    } else if (this.#backups.has(client)) this.#sendChunk(client);
    else {
      this.#backups.set(client, null);
      void this.#isUpToDate(catchUpMs).then((is) => this.#host.event(() => this.#beginBackup(client, is)));
    }
  }

  #beginBackup(client: number, isUpToDate: boolean): void {
    const host = this.#host;
    if (!this.#backups.delete(client)) return;
    if (!isUpToDate) return host.send(client, { type: 'noBackup', code: 'NO_QUORUM' });
    const replica = host.replica();
    const { cluster, id } = host;
    this.#backups.set(
      client,
      chunksOf({
        level: host.format(),
        cluster,
        replica: id,
        met: host.met(),
        machineFile: host.machineFile,
        ...replica.lazyCommittedLog(),
      }),
    );
    host.log('info', `an operator takes a backup up to entry ${replica.status.commitIndex}`);
    this.#sendChunk(client);
  }

  #sendChunk(client: number): void {
    const next = this.#backups.get(client)?.next();
    if (next === undefined) return;
    if (next.done === true) this.#backups.delete(client);
    this.#host.send(client, { type: 'chunk', bytes: next.value ?? noBytes });
  }

  status(): ReplicaStatus {
    const host = this.#host;
    const { term, leader, members, status, userMachine, oldCommands } = host.replica();
    const code = userMachine?.code;
    const { commitIndex, applied, lastIndex } = status;
    const leads = status.role === 'leader';
    const following = status.role === 'follower' ? 'follower' : 'candidate';
    return {
      role: leads ? 'leader' : members.learners.includes(host.id) ? 'learner' : following,
      term,
      leader,
      commitIndex,
      applied,
      lastIndex,
      digest: showDigest(status.digest),
      alarms: this.states.alarm === null ? [] : [this.states.alarm],
      admits: host.admits(),
      clients: host.clients(),
      ...(code !== undefined && {
        machine: { name: code.name, version: code.version, oldCommands },
      }),
      peers: peersOf(members, host.id).map((id) => ({
        id,
        votes: isVoter(members, id),
        isConnected: host.isConnected(id),
        lag: leads ? Math.max(0, commitIndex - this.contacts.matchOf(id, term)) : null,
      })),
    };
  }

  async whyNotReady(): Promise<string | null> {
    if (this.#removal !== null) return 'the group has removed this replica';
    if (this.states.alarm !== null) return this.states.alarm;
    if (await this.#isUpToDate(readyMs)) return null;
    return this.#host.replica().leader < 0
      ? 'no quorum: this replica knows no leader'
      : `this replica could not serve a read within ${readyMs} ms`;
  }

  async handOver(): Promise<boolean> {
    const { id, timings } = this.#host;
    const replica = this.#host.replica();
    if (replica.leader !== id) return true;
    const endMs =
      performance.now() + Math.min(handOverMs, (handOverElections * timings.electionMaxUs) / 1_000);
    const leftMs = (): number => Math.max(0, endMs - performance.now());
    const recentUs = systemClock.monotonicUs() - timings.electionMaxUs;
    const alive = this.#otherVoters().filter((voter) => this.#host.isConnected(voter));
    for (const target of this.contacts.successors(alive, replica.term, recentUs)) {
      if (replica.leader !== id || leftMs() === 0) break;
      this.held.begin();
      await this.#request({ type: 'transfer', target }, leftMs());
      this.held.release();
    }
    if (replica.leader === id) return false;
    // Writes that this replica took as the leader get their answers when it learns that they are committed.
    await this.#isUpToDate(leftMs());
    await nextTurn();
    return replica.leader >= 0 && replica.leader !== id;
  }

  /** The replica has answered a request of the host itself. */
  answered(message: ReplyMessage | Refusal): void {
    this.#requests.answer(message.attempt, message);
  }

  async #isUpToDate(withinMs: number): Promise<boolean> {
    return (await this.#request(anyRead, withinMs))?.type === 'reply';
  }

  #request(
    asks: typeof anyRead | { readonly type: 'transfer'; readonly target: number },
    withinMs: number,
  ): Promise<ReplyMessage | Refusal | null> {
    const attempt = (this.#lastAttempt += 1);
    const message = { ...asks, boot: this.#host.boot, attempt };
    return this.#requests.ask(attempt, withinMs, () => queueMicrotask(() => this.#host.request(message)));
  }

  #otherVoters(): readonly number[] {
    return votersOf(this.#host.replica().members).filter((id) => id !== this.#host.id);
  }
}
