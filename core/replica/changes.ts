/**
 * Requests to tell or to change the members of the group. The same wish, asked several times, gets one answer
 * for each. A client that has asked for the members also hears of each later change, because this replica may
 * be removed and gone before the client asks again.
 */
import { announcement } from '../client-messages.ts';
import type { ChangeRequest, MembersRequest, ReportedMembers } from '../client-messages.ts';
import type { CoreErrorCode } from '../errors.ts';
import { isKnown } from '../raft/members.ts';
import type { Members, Wish } from '../raft/members.ts';
import type { ReplicaOptions } from './options.ts';
import type { Parts } from './parts.ts';
import type { Attempt } from './replies.ts';

/** Refusals that may end by themselves. The client asks again. */
const mayPass: ReadonlySet<CoreErrorCode> = new Set(['NOT_LEADER', 'TRANSFERRING', 'MEMBER_NOT_MET']);

export class Changes {
  readonly #parts: Parts;
  readonly #options: ReplicaOptions;
  /** Attempts that wait for the change under way. */
  #waiting: Attempt[] = [];
  readonly #announces: boolean;
  /** Clients that hear of each change, and what they heard last. */
  readonly #followers = new Set<number>();
  #announced: Members | null = null;
  #announcedCommitted = false;

  constructor(parts: Parts, options: ReplicaOptions) {
    this.#parts = parts;
    this.#options = options;
    this.#announces = options.announcesMembers ?? options.memberHosts !== undefined;
  }

  emitMembers(to: number, { attempt }: MembersRequest): void {
    const { raft, replies } = this.#parts;
    if (this.#announces) this.#followers.add(to);
    if (isKnown(raft.members)) replies.send({ to, attempt }, this.#members(), 0);
    else replies.refuse({ to, attempt }, 'NOT_LEADER', raft.leader);
  }

  /** Tells the clients if the members are others than at the last call, or have been committed since. */
  announce(): void {
    if (!this.#announces) return;
    const { raft, replies } = this.#parts;
    const [members, isCommitted] = [raft.members, this.#areCommitted];
    if (members === this.#announced && isCommitted === this.#announcedCommitted) return;
    this.#announced = members;
    this.#announcedCommitted = isCommitted;
    if (!isKnown(members)) return;
    const told = this.#members();
    for (const to of this.#followers) replies.send({ to, attempt: announcement }, told, 0);
  }

  forgetClient(client: number): void {
    this.#followers.delete(client);
  }

  start(now: number, to: number, { attempt, replaces, withinUs, ...asks }: ChangeRequest): void {
    const { raft, replies } = this.#parts;
    const asked = { to, attempt };
    const wish = { voters: asks.voters, learners: asks.learners, hosts: asks.hosts };
    const code = this.#refusal(wish, replaces);
    if (code !== null && mayPass.has(code)) replies.refuse(asked, code, raft.leader);
    else if (code !== null) replies.send(asked, { error: code, ...this.#members() }, 0);
    else {
      this.#waiting.push(asked);
      raft.step(now, { kind: 'change', wish, withinUs });
    }
  }

  #refusal(wish: Wish, replaces: number): CoreErrorCode | null {
    const { founders, memberHosts } = this.#options;
    const { ports, raft } = this.#parts;
    if (founders === undefined) return 'MEMBERS_FIXED';
    const code = raft.changeRefusal(wish, replaces);
    if (code !== null) return code;
    if (memberHosts !== undefined) return memberHosts.refusal(wish);
    const wished = [...wish.voters, ...wish.learners];
    return wished.every((host) => ports.servers.includes(host)) ? null : 'UNKNOWN_MEMBER';
  }

  get isAsked(): boolean {
    return this.#waiting.length > 0;
  }

  /** Call this only while `isAsked` is true. */
  answer(): void {
    const { raft, replies } = this.#parts;
    const end = raft.takeChangeEnd();
    if (end === null && raft.role === 'leader') return;
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const asked of waiting) {
      // The next leader finishes a change that is half done. The client asks that one.
      if (end === null) replies.refuse(asked, 'NOT_LEADER', raft.leader);
      else replies.send(asked, { ...(end !== 'done' && { error: end }), ...this.#members() }, 0);
    }
  }

  /** A replica hears that it was removed only from members that are committed. */
  get #areCommitted(): boolean {
    const { raft } = this.#parts;
    return raft.wasRemoved || raft.members.since <= raft.commitIndex;
  }

  #members(): ReportedMembers {
    const { incoming, outgoing, learners, voted, since, hosts } = this.#parts.raft.members;
    const { memberHosts } = this.#options;
    const reported = { voters: incoming, learners, since };
    if (memberHosts === undefined && !this.#announces) return reported;
    return {
      ...reported,
      ...(outgoing.length > 0 && { outgoing }),
      committed: this.#areCommitted,
      ...(memberHosts && {
        hosts: since === 0 ? memberHosts.founders : hosts,
        met: memberHosts.met(),
        voted,
        commitIndex: this.#parts.raft.commitIndex,
      }),
    };
  }
}
