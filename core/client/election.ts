/**
 * An election among clients is a lock: its holder leads, and the candidates wait in its queue. The holder
 * carries the candidate's name, so the name and the fencing token change in one step.
 */
import type { Change } from '../machine/change.ts';
import type { Inspected } from '../machine/locks/operations.ts';
import type { Outcome } from '../observe.ts';
import { errorOf } from './answers.ts';
import { Watch } from './watch.ts';
import type { WatchClient } from './watch.ts';

/** The leader of an election. */
export interface Leader {
  /** The name with which it campaigned. */
  readonly name: string;
  /** The leader's fencing token, which is greater than that of every earlier leader. */
  readonly token: number;
}

/** @param task has no space. It tells apart two campaigns of one client with the same name */
export function holderOf(task: string, name: string): string {
  return `${task} ${name}`;
}

export function leaderOf({ holder, token }: Inspected): Leader | null {
  return holder === null ? null : { name: holder.slice(holder.indexOf(' ') + 1), token };
}

export interface ObserverEvents {
  /** The present leader at first, then each new one. `null`: nobody leads. */
  leader(leader: Leader | null): void;
  /** The observer cannot go on. @param refusal has an `error` */
  failed(refusal: unknown): void;
}

/**
 * Follows an election, without I/O of its own: it reads the leader, and watches the lock from the index of
 * that read. If the watch falls behind, it reads the leader again, because only the present one matters.
 */
export class Observer {
  readonly #client: WatchClient;
  readonly #lock: string;
  readonly #events: ObserverEvents;
  /** The id of the read in flight; 0 for none. */
  #readId = 0;
  #watch: Watch | null = null;
  /** The token that was reported last; 0: nobody; −1: nothing yet. */
  #token = -1;
  #nowUs = 0;
  isOver = false;

  constructor(client: WatchClient, election: string, events: ObserverEvents) {
    this.#client = client;
    this.#lock = election;
    this.#events = events;
  }

  /** Starts the observer, or goes on after `pause`. */
  resume(nowUs: number): void {
    if (this.#watch !== null) this.#watch.resume(nowUs);
    else if (this.#readId === 0 && !this.isOver) {
      this.#readId = this.#client.submit(nowUs, { f: 'inspect', lock: this.#lock });
    }
  }

  pause(): void {
    this.#watch?.pause();
  }

  stop(): void {
    this.isOver = true;
    this.#watch?.stop();
  }

  /** Handles a completion of the client. Those of other calls are ignored. */
  completed(nowUs: number, id: number, outcome: Outcome, value: unknown, place: number): void {
    if (this.isOver) return;
    this.#nowUs = nowUs;
    if (id !== this.#readId) return this.#watch?.completed(nowUs, id, outcome, value, place);
    this.#readId = 0;
    const error = errorOf(value);
    const isUnserved = error === 'MEMBER_TOO_OLD' && this.#token < 0;
    if (isUnserved || (outcome === 'ok' && error !== null)) return this.#fail(value);
    if (outcome === 'ok') {
      this.#watchAfter(place);
      this.#report(value as Inspected);
    }
    this.resume(nowUs);
  }

  #watchAfter(index: number): void {
    this.#watch = new Watch(this.#client, { lock: this.#lock }, index, {
      started: () => {},
      changed: (changes) => this.#changed(changes),
      failed: (refusal) => {
        this.#watch = null;
        const error = errorOf(refusal);
        if (error === 'WATCH_BEHIND' || error === 'MEMBER_TOO_OLD') this.resume(this.#nowUs);
        else this.#fail(refusal);
      },
    });
  }

  #changed(changes: readonly Change[]): void {
    changes.forEach((change, at) => {
      if (change.type === 'acquired') this.#report(change);
      // If the same entry grants the lock again, there was no moment without a leader.
      else if (changes[at + 1]?.index !== change.index) this.#report({ holder: null, token: 0 });
    });
  }

  #report(owner: Inspected): void {
    if (owner.token === this.#token) return;
    this.#token = owner.token;
    this.#events.leader(leaderOf(owner));
  }

  #fail(refusal: unknown): void {
    this.isOver = true;
    this.#events.failed(refusal);
  }
}
