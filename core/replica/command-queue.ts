/**
 * The leader runs the commands of a user's machine, and logs their outcomes in their place.
 *
 * It runs them in batches, on its keys and the writes of the outcomes that it has not applied yet. If an
 * entry does not do what the leader has expected, it holds back all requests until it has applied its whole
 * log, so that no command sees keys that could never be together. Then it first runs the commands whose
 * outcomes were *stale* (core/machine/user/reads.ts). Nothing comes before the oldest, so no command starves.
 * Other requests stand in the same queue, so that they keep their order. They pass only a slow command.
 *
 * A command that the machine will not execute, such as a retry or one with a stale guard, is logged without
 * running. It gets its answer as any request does. If it does reach the user's machine, it counts as stale.
 */
import { defined } from '../assert.ts';
import type { CoreErrorCode } from '../errors.ts';
import type { Refusal } from '../machine/answer.ts';
import { isCommand } from '../machine/commands.ts';
import type { RequestCommand } from '../machine/commands.ts';
import { fitsName, textBytes } from '../machine/plain-data.ts';
import type { Writes } from '../machine/registers/registers.ts';
import { noWrites, refused } from '../machine/user/execute.ts';
import type { Execution, Stamp } from '../machine/user/execute.ts';
import type { CommandOperation } from '../machine/user/operations.ts';
import { outcomeText } from '../machine/user/outcome.ts';
import { PendingWrites, readRules, RecordedKeys } from '../machine/user/reads.ts';
import type { ReadRules, Reads } from '../machine/user/reads.ts';
import type { UserMachine } from '../machine/user/user-machine.ts';
import type { ReplicaOptions } from './options.ts';
import type { Parts } from './parts.ts';
import type { Attempt } from './replies.ts';
import { unsupervised } from './supervisor.ts';
import type { Supervisor } from './supervisor.ts';
import type { UserCommands } from './user-commands.ts';

/** An attempt of a client. `command` is anything that it has sent. */
export interface Asked extends Attempt {
  readonly command: unknown;
  readonly wasStale?: boolean;
}

interface AskedCall extends Asked {
  readonly command: RequestCommand & { readonly op: CommandOperation };
}

/** A command whose entry is not applied yet. */
interface Logged {
  readonly asked: AskedCall;
  readonly index: number;
  readonly timeMs: number;
  /** What the leader expects the entry to write. */
  readonly writes: Writes;
  hasWritten: boolean;
}

/** Its writes are those that the leader expects to take effect. */
interface Ran extends Execution {
  /** The outcome for the log. Missing if the supervisor has refused the call. */
  readonly text?: string;
}

/** Appends an entry, or sends its refusal. It holds an outcome back. @returns whether it has appended it */
export type Propose = (asked: Asked, isOutcome: boolean) => boolean;

export class CommandQueue {
  readonly #parts: Parts;
  readonly #userCommands: UserCommands;
  readonly #propose: Propose;
  readonly #supervisor: Supervisor;
  readonly #rules: ReadRules;
  #waiting: Asked[] = [];
  /** Both are in the order of the log, and of the term `#term`. */
  #logged: Logged[] = [];
  #stale: AskedCall[] = [];
  #term = 0;

  constructor(parts: Parts, userCommands: UserCommands, propose: Propose, options: ReplicaOptions) {
    this.#parts = parts;
    this.#userCommands = userCommands;
    this.#propose = propose;
    this.#supervisor = options.supervisor ?? unsupervised;
    this.#rules = options.readRules ?? readRules;
  }

  get length(): number {
    return this.#waiting.length + this.#stale.length;
  }

  /** Whether this request must stand in the queue. Any other is proposed at once. */
  takes(asked: Asked): boolean {
    return this.length > 0 || (this.#userCommands.outcomesFrom > 0 && isCall(asked));
  }

  /** @returns why it is refused, or `null` */
  add(asked: Asked): CoreErrorCode | null {
    const { limits, sizes, applier, replies, raft } = this.#parts;
    // Behind slow commands, clients repeat their requests. The newest attempt takes the place of the first.
    const twin = this.#waiting.find((one) => isSameRequest(one, asked));
    if (twin !== undefined) {
      this.#waiting[this.#waiting.indexOf(twin)] = { ...twin, ...asked };
      this.#emitQueued(asked);
      replies.refuse(twin, 'TOO_MANY_PROPOSALS', raft.leader);
      return null;
    }
    const isReserved = isCommand(asked.command) && applier.machine.isReserved(asked.command);
    if (this.#waiting.length >= limits.pendingProposals - (isReserved ? 0 : limits.reservedProposals))
      return 'TOO_MANY_PROPOSALS';
    if (applier.machine.encode(asked.command).length > sizes.entryBytes) return 'ENTRY_TOO_LARGE';
    this.#waiting.push(asked);
    this.#emitQueued(asked);
    return null;
  }

  #emitQueued({ to, attempt }: Attempt): void {
    this.#parts.ports.emit({ kind: 'attemptQueued', client: to, attempt });
  }

  #append(asked: Asked, isOutcome: boolean): boolean {
    if (!this.#propose(asked, isOutcome)) return false;
    const { ports, raft } = this.#parts;
    const entry = { index: raft.lastIndex, term: raft.term };
    ports.emit({ kind: 'attemptQueued', client: asked.to, attempt: asked.attempt, entry });
    return true;
  }

  /** The entry at `index` has changed nothing, and its request is still unanswered. */
  wasStale(index: number): void {
    const { raft, replies } = this.#parts;
    const waiter = replies.waiters.take(index);
    if (waiter?.term !== raft.termAt(index)) return;
    const logged = this.#logged.find((one) => one.index === index && waiter.term === this.#term);
    if (logged === undefined) return replies.refuse(waiter, 'NOT_LEADER', raft.leader);
    this.#stale.push({ ...logged.asked, wasStale: true });
    this.#emitQueued(waiter);
  }

  /** The entry at `index` has written keys. */
  hasWritten(index: number): void {
    const logged = this.#logged.find((one) => one.index === index);
    if (logged !== undefined) logged.hasWritten = true;
  }

  /** Logs or refuses as many requests as it can. @returns whether there were any */
  advance(): boolean {
    const { raft, applier } = this.#parts;
    const leads = raft.role === 'leader';
    const isSurprise = ({ index, writes, hasWritten }: Logged): boolean =>
      index <= applier.applied && hasWritten !== writes.size > 0;
    const mustCatchUp = this.#stale.length > 0 || this.#logged.some(isSurprise);
    if (leads && applier.applied < (mustCatchUp ? raft.lastIndex : this.#userCommands.outcomesFrom))
      return false;
    const isSameTerm = leads && raft.term === this.#term;
    this.#logged = this.#logged.filter(({ index }) => isSameTerm && index > applier.applied);
    this.#term = raft.term;
    this.#waiting.unshift(...this.#stale.splice(0));
    const before = this.#waiting.length;
    for (let next = 0; next < this.#waiting.length;) {
      const batch = this.#batchFrom(next);
      const [first] = batch;
      const count = first === undefined ? this.#logAsItIs(this.#waiting[next] as Asked) : this.#run(batch);
      if (count > 0) this.#waiting.splice(next, count);
      else if (first !== undefined && this.#mayBePassed(first)) next += 1;
      else break;
    }
    return this.#waiting.length < before;
  }

  /** A command that was stale must not find new entries in front of it. */
  #mayBePassed({ command, wasStale = false }: AskedCall): boolean {
    return (
      !wasStale && this.#supervisor.isSlow({ name: command.op.name, identity: () => identityOf(command) })
    );
  }

  /** The next commands that must run, as far as the log has room for them. */
  #batchFrom(first: number): readonly AskedCall[] {
    const { raft, applier, limits } = this.#parts;
    const batch: AskedCall[] = [];
    if (this.#userCommands.outcomesFrom === 0 || raft.refusalOf(1, false) !== null) return batch;
    const room = limits.pendingProposals - limits.reservedProposals - (raft.lastIndex - raft.commitIndex);
    for (const asked of this.#waiting.slice(first, first + Math.max(1, room))) {
      if (!isCall(asked) || applier.machine.wouldRun?.(asked.command) !== true) break;
      const isTwin = (other: Asked): boolean => isSameRequest(other, asked);
      if (batch.some(isTwin) || this.#logged.some((one) => isTwin(one.asked))) break;
      batch.push(asked);
    }
    return batch;
  }

  #logAsItIs(asked: Asked): 1 {
    if (this.#append(asked, false) && isCall(asked))
      this.#logged.push({
        asked,
        index: this.#parts.raft.lastIndex,
        timeMs: 0,
        writes: noWrites,
        hasWritten: false,
      });
    return 1;
  }

  /** @returns how many of the commands it has logged or refused */
  #run(batch: readonly AskedCall[]): number {
    const { ports, raft, applier } = this.#parts;
    const user = defined(applier.machine.user?.(), 'a machine that would run a command has its part');
    const pending = new PendingWrites();
    let timeMs = 0;
    for (const logged of this.#logged) {
      pending.add(logged.index, logged.writes);
      timeMs = Math.max(timeMs, logged.timeMs);
    }
    const calls = batch.map((asked, i) => {
      const { op } = asked.command;
      const index = raft.lastIndex + 1 + i;
      timeMs = Math.max(timeMs, op.timeMs ?? 0);
      const stamp = user.stampOf(index, { timeMs, seed: op.seed ?? 0 });
      const run = (): Ran => {
        const ran = this.#runOne(user, op, stamp, pending);
        pending.add(index, ran.writes);
        return ran;
      };
      return { asked, stamp, name: op.name, identity: () => identityOf(asked.command), run };
    });
    const results: readonly Ran[] = this.#supervisor.run(calls);
    // The commands behind a refused one have read its writes, and would get other indexes. They run again.
    const refusedAt = results.findIndex(
      (ran, i) => !this.#log(user, defined(calls[i], 'a result has a call'), ran),
    );
    raft.step(ports.clock.monotonicUs(), { kind: 'replicate' });
    return refusedAt < 0 ? results.length : refusedAt + 1;
  }

  #runOne(user: UserMachine, op: CommandOperation, stamp: Stamp, pending: PendingWrites): Ran {
    const { applier, sizes } = this.#parts;
    const { registers } = user;
    const keys = new RecordedKeys(registers, pending, sizes.commandReadBytes, this.#rules);
    const execution = user.run(op, stamp, keys);
    const { answer, writes, thrown } = execution;
    const reads = keys.reads(applier.applied, writes.size);
    const refusedWith = (refusal: Refusal): Ran => ({
      ...refused(refusal),
      text: loggedText(user, op, stamp, reads, refused(refusal)),
    });
    // A loop can make gigabytes of strings in no time. They take memory only once they are measured.
    const tooLarge = registers.refusalOfSizes(writes, sizes.outcomeBytes);
    if (tooLarge !== null) return refusedWith(tooLarge);
    const text = loggedText(user, op, stamp, reads, execution);
    if (!fitsName(text, sizes.outcomeBytes))
      return refusedWith({ error: 'WRITES_TOO_LARGE', bytes: textBytes(text), limit: sizes.outcomeBytes });
    // Only the entry can tell whether there are too many keys, because earlier entries may remove some.
    return { answer, thrown, text, writes: registers.refusalOfNewKeys(writes) === null ? writes : noWrites };
  }

  #log(user: UserMachine, { asked, stamp }: { asked: AskedCall; stamp: Stamp }, ran: Ran): boolean {
    const { raft, applier } = this.#parts;
    const { to, attempt, command } = asked;
    const { name, guard } = command.op;
    const { text = loggedText(user, command.op, stamp, { basis: applier.applied, keys: [] }, ran) } = ran;
    const outcome = { ...command, op: { f: 'outcome', name, text, guard } };
    if (!this.#append({ to, attempt, command: outcome }, true)) return false;
    this.#logged.push({
      asked,
      index: raft.lastIndex,
      timeMs: stamp.timeMs,
      writes: ran.writes,
      hasWritten: false,
    });
    return true;
  }
}

function loggedText(
  { inUse }: UserMachine,
  { args }: CommandOperation,
  { timeMs, seed }: Stamp,
  reads: Reads,
  { answer, writes }: Execution,
): string {
  const { version } = defined(inUse, 'a command runs only in a group that uses a machine');
  return outcomeText({ version, timeMs, reads, writes, answer, seed, args });
}

function isCall(asked: Asked): asked is AskedCall {
  const { command } = asked;
  return (
    (command as Partial<RequestCommand> | null)?.op?.f === 'command' &&
    isCommand(command) &&
    command.kind === 'request'
  );
}

function identityOf({ session, number }: RequestCommand): string {
  return `${session} ${number}`;
}

function isSameRequest(one: Asked, other: Asked): boolean {
  const a = one.command as Partial<RequestCommand> | null;
  const b = other.command as Partial<RequestCommand> | null;
  return a?.number !== undefined && a.number === b?.number && a.session === b.session;
}
