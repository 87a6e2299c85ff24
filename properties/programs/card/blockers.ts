/**
 * Finds out why callers wait for a lock although nobody works in it. The *blocker* is a record (a key, a file
 * or a table) or an open transaction that another call has left in their way. A report names the command that
 * wrote it, such as a renewal that went on after the release.
 */
import type { Call } from './calls.ts';
import { recordId, type Command, type RecordListener, type RecordUse } from './record-uses.ts';
import { isOfRelease } from './step-keys.ts';

/** A record or a transaction of a call that does not work. */
export interface Blocker {
  /** Undefined if the blocker is an open transaction. `first` is then its first statement. */
  readonly record?: Pick<RecordUse, 'kind' | 'name'>;
  /** The first and the last command of the call that have written the record. */
  readonly first: Command;
  readonly last: Command;
}

interface Written extends Required<Blocker> {
  /** The last time at which a command has shown that it exists. */
  seenUs: number;
  /** Whether the record claims the lock. What a release writes, such as the next ticket number, does not. */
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
      // A renewal that arrives after the release is still a claim. Usually, its step shows that it is a
      // renewal. If the library's steps are not known yet, we take a command for one if it has claimed the
      // lock before, and now arrives after its call has returned.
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
   * Returns the blocker, or undefined if the run shows none. For example, a queue to which the waiting
   * callers write themselves belongs to no other call.
   * @param waiting the callers that are kept out
   * @param sinceUs a record that no command has seen since then is ignored, because it may have expired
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
