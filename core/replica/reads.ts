/**
 * Reads outside the log. Any replica accepts them. Raft finds out which index the answer must include, and
 * this replica answers when it has applied that entry.
 */
import type { ReadRequest } from '../client-messages.ts';
import { defined } from '../assert.ts';
import { broken } from '../invariants.ts';
import { isPoll, isQuery } from '../machine/queries.ts';
import type { FunctionCall } from '../machine/user/operations.ts';
import type { ReadyReads } from '../raft/pending-reads.ts';
import type { Parts } from './parts.ts';
import type { Attempt } from './replies.ts';
import { identityOfQuery } from './supervisor.ts';
import type { Supervisor } from './supervisor.ts';
import type { Watches } from './watches.ts';

interface PendingRead extends Attempt {
  readonly op: unknown;
}

export class Reads {
  readonly #parts: Parts;
  readonly #watches: Watches;
  readonly #pending = new Map<number, PendingRead>();
  #lastId = 0;
  /** Reads whose index is known but not applied here yet. */
  #toApply: ReadyReads[] = [];
  readonly #supervisor: Supervisor | undefined;
  /** Queries of the user's machine that may be answered, and wait for the supervisor. */
  readonly #queries: (Attempt & { readonly op: FunctionCall })[] = [];

  constructor(parts: Parts, watches: Watches, supervisor: Supervisor | undefined) {
    this.#supervisor = supervisor;
    this.#parts = parts;
    this.#watches = watches;
  }

  get pending(): number {
    return this.#pending.size + this.#queries.length;
  }

  start(now: number, to: number, { attempt, op }: ReadRequest): void {
    const { raft, replies, limits } = this.#parts;
    if (this.pending >= limits.pendingReads) {
      replies.refuse({ to, attempt }, 'TOO_MANY_READS', raft.leader);
      return;
    }
    this.#lastId += 1;
    this.#pending.set(this.#lastId, { to, attempt, op });
    raft.step(now, { kind: 'read', id: this.#lastId });
  }

  check(): void {
    const open = [...this.#parts.raft.openReads, ...this.#toApply.flatMap(({ ids }) => ids)];
    if (open.length !== this.#pending.size || !open.every((id) => this.#pending.has(id)))
      throw broken('each read that has no answer waits for Raft or for an entry', {
        unanswered: [...this.#pending.keys()],
        waiting: open,
      });
  }

  /** Whether `answer` has anything to look at. */
  areDue(): boolean {
    return this.#toApply.length > 0 || this.#parts.raft.readsEnded;
  }

  /** Answers the reads whose index is applied, and refuses those that cannot be served here. */
  answer(now: number): void {
    const { raft, rules, applier } = this.#parts;
    const ended = raft.takeEndedReads();
    if (ended !== null) {
      this.#toApply.push(...ended.ready);
      ended.refused.forEach((id) => this.#refuse(id));
    }
    this.#toApply = this.#toApply.filter(({ index, ids, byLease = false }) => {
      if (rules.mayServeRead(applier.applied, index)) ids.forEach((id) => this.#serve(now, id, byLease));
      else if (raft.leader >= 0) return true;
      // No leader sends the missing entries; other replicas may serve the read.
      else ids.forEach((id) => this.#refuse(id));
      return false;
    });
  }

  #take(id: number): PendingRead {
    const read = defined(this.#pending.get(id), 'Raft ends each read once');
    this.#pending.delete(id);
    return read;
  }

  #refuse(id: number): void {
    this.#parts.replies.refuse(this.#take(id), 'NOT_LEADER', this.#parts.raft.leader);
  }

  #serve(now: number, id: number, byLease: boolean): void {
    const { ports, raft, applier, replies } = this.#parts;
    const read = this.#take(id);
    // The read sees everything applied so far, which may be more than it must.
    const { applied, machine } = applier;
    const leading = raft.role === 'leader';
    ports.emit({ kind: 'readServed', index: applied, leading, ...(byLease && { byLease }) });
    const { to, attempt, op } = read;
    if (isPoll(op)) this.#watches.serve(now, read, op);
    else if (this.#supervisor !== undefined && isQuery(op) && op.f === 'query')
      this.#queries.push({ to, attempt, op });
    else replies.send(read, machine.read(op), applied);
  }

  get queries(): number {
    return this.#queries.length;
  }

  /** @returns whether it has answered any */
  runQueries(): boolean {
    const { applier, replies } = this.#parts;
    const user = applier.machine.user?.();
    if (user === undefined || this.#supervisor === undefined || this.queries === 0) return false;
    const supervisor = this.#supervisor;
    const before = this.#queries.length;
    const calls = this.#queries.map(({ op }) => ({
      name: op.name,
      identity: () => identityOfQuery(op),
      run: () => user.run(op, null, user.registers),
    }));
    for (let next = 0; next < calls.length;) {
      const results = supervisor.run(calls.slice(next));
      if (results.length === 0 && !supervisor.isSlow(defined(calls[next], 'a call is left'))) break;
      if (results.length === 0) next += 1;
      calls.splice(next, results.length);
      for (const [i, read] of this.#queries.splice(next, results.length).entries())
        replies.send(read, results[i]?.answer, applier.applied);
    }
    return this.#queries.length < before;
  }
}
