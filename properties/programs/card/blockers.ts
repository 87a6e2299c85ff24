/** Traces a wait to its cause: who has the record that keeps the callers out, and which command wrote it. */
import type { Call } from './calls.ts';
import { recordId, type Command, type RecordListener, type RecordUse } from './record-uses.ts';
import { isOfRelease } from './step-keys.ts';

/** A record or a transaction of a call that does not work. */
export interface Blocker {
  /** Undefined: the call has an open transaction, whose first statement is `first`. */
  readonly record?: Pick<RecordUse, 'kind' | 'name'>;
  /** The first and the last command of the call that have written the record. */
  readonly first: Command;
  readonly last: Command;
}

interface Written extends Required<Blocker> {
  /** The last time at which a command has shown that it exists. */
  seenUs: number;
  /** False if a release has left it behind, as it does with the number of the next ticket. */
  readonly isClaim: boolean;
}

export class Blockers implements RecordListener {
  /** By record: those that exist, with the call that has written them last. */
  readonly #written = new Map<string, Written>();
  /** By record: the calls that have come across it before they entered. */
  readonly #seekers = new Map<string, Set<Call>>();
  /** The labels of the commands that have written a record in order to take or to keep the lock. */
  readonly #claims = new Set<string>();
  /** By session: the first statement of each open transaction. */
  readonly #transactions = new Map<string, Command>();

  used(use: RecordUse): void {
    const { kind, name, change, command } = use;
    const id = recordId(use);
    const known = this.#written.get(id);
    if (command.phase === 'asking')
      this.#seekers.set(id, (this.#seekers.get(id) ?? new Set()).add(command.call));
    if (change === 'deleted' || change === 'misses') this.#written.delete(id);
    else if (change === 'finds') {
      if (known !== undefined) known.seenUs = command.atUs;
    } else {
      const isOwn = known?.first.call === command.call && change !== 'creates';
      const first = isOwn ? known.first : command;
      if (!isOfRelease(command.step)) this.#claims.add(command.label);
      // A late renewal is known by its step, or in a run without learnt steps, by coming after the return.
      const isClaim =
        !isOfRelease(command.step) || (command.call.hasSettled && this.#claims.has(command.label));
      this.#written.set(id, { record: { kind, name }, first, last: command, seenUs: command.atUs, isClaim });
    }
  }

  ran(session: string, command: Command | undefined, isOpen: boolean): void {
    if (!isOpen) this.#transactions.delete(session);
    else if (command !== undefined && !this.#transactions.has(session))
      this.#transactions.set(session, command);
  }

  /**
   * Undefined: the run does not show one. That is so for a value that all callers write, such as a queue.
   * @param waiting the callers that are kept out
   * @param sinceUs a record that nobody has seen since then may have expired
   * @param isAway whether a fault keeps this call from ending its transaction
   */
  of(waiting: readonly Call[], sinceUs: number, isAway: (call: Call) => boolean): Blocker | undefined {
    const first = [...this.#transactions.values()].find(({ call }) => isAway(call));
    if (first !== undefined) return { first, last: first };
    const blocking = [...this.#written].flatMap(([id, written]) => {
      const { last, seenUs, isClaim } = written;
      const isSought = waiting.some((call) => this.#seekers.get(id)?.has(call) === true);
      return isSought && isClaim && seenUs >= sinceUs && !waiting.includes(last.call) ? written : [];
    });
    return blocking.toSorted((a, b) => a.last.atUs - b.last.atUs).at(-1);
  }
}
