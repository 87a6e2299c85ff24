/**
 * Logs when a replica loses its quorum, and regains it. A leader that hears no majority steps down, and a
 * follower forgets a silent leader. So on both, a lost quorum shows as a time without a leader.
 */
import { systemClock } from '../clock.ts';
import type { Log } from '../log-to.ts';

export interface QuorumEvents {
  /** The voters that this replica has not heard since that time. */
  silentSince(atUs: number): readonly number[];
  readonly log: Log;
}

export class QuorumWatch {
  readonly #patienceMs: number;
  readonly #events: QuorumEvents;
  #hasLeader = false;
  #hadLeader = false;
  #sinceUs = 0;
  #isLogged = false;
  #timer: NodeJS.Timeout | undefined;

  /** @param patienceMs how long a usual election may take */
  constructor(patienceMs: number, events: QuorumEvents) {
    this.#patienceMs = patienceMs;
    this.#events = events;
  }

  start(): void {
    this.#wait();
  }

  /** Called after each event. */
  see(hasLeader: boolean): void {
    if (hasLeader === this.#hasLeader) return;
    this.#hasLeader = hasLeader;
    if (!hasLeader) return this.#wait();
    clearTimeout(this.#timer);
    if (this.#isLogged) {
      const seconds = ((systemClock.monotonicUs() - this.#sinceUs) / 1e6).toFixed(1);
      this.#events.log('info', `quorum ${this.#hadLeader ? 'regained' : 'reached'} after ${seconds} s`);
    }
    this.#isLogged = false;
    this.#hadLeader = true;
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #wait(): void {
    this.#sinceUs = systemClock.monotonicUs();
    this.#timer = setTimeout(() => this.#logLoss(), this.#patienceMs);
  }

  #logLoss(): void {
    this.#isLogged = true;
    const silent = this.#events.silentSince(this.#sinceUs);
    const who = silent.length === 0 ? '' : `; no message from replica ${silent.join(', ')}`;
    const what = this.#hadLeader ? 'quorum lost' : 'no quorum yet';
    this.#events.log('warn', `${what}: this replica has known no leader for ${this.#patienceMs} ms${who}`);
  }
}
