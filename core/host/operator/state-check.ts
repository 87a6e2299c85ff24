/**
 * Compares this replica's state with those of the others, in rounds. Each replica checks only itself, so one
 * that lags is checked, too.
 */
import type { Configuration } from '../../raft/quorum.ts';
import { DigestRing, showDigests, verdictOf } from './digests.ts';
import type { Log } from '../log-to.ts';

export interface StateCheckEvents {
  members(): Configuration;
  /** Asks the other members for their digest at this index. */
  ask(index: number): void;
  /** A majority has another state. */
  outvoted(evidence: string): void;
  readonly log: Log;
}

interface Round {
  readonly index: number;
  readonly digests: Map<number, number>;
}

export class StateCheck {
  readonly ring = new DigestRing();
  /** States differ, and none has a majority. It stays until a majority agrees with this replica. */
  alarm: string | null = null;
  readonly #self: number;
  readonly #events: StateCheckEvents;
  #round: Round | null = null;
  /** A state waits for one round before it is compared, so that the others have reached it. */
  #next: Round | null = null;

  constructor(self: number, events: StateCheckEvents) {
    this.#self = self;
    this.#events = events;
  }

  /** Ends a round, and starts the next one. */
  tick(): void {
    if (this.#round !== null) this.#conclude(this.#round);
    this.#round = this.#next;
    const index = this.ring.last;
    const digest = index === 0 ? null : this.ring.at(index);
    this.#next = digest === null ? null : { index, digests: new Map([[this.#self, digest]]) };
    // The question is also sent without a state, because a removed replica learns from the answer.
    this.#events.ask(this.#round?.index ?? 0);
  }

  answered(from: number, index: number, digest: number | null): void {
    if (index === this.#round?.index && digest !== null) this.#round.digests.set(from, digest);
  }

  #conclude({ index, digests }: Round): void {
    const { log } = this.#events;
    const verdict = verdictOf(this.#events.members(), this.#self, digests);
    if (verdict === 'outvoted') this.#events.outvoted(showDigests(index, digests));
    else if (verdict === 'split' && this.alarm === null) {
      this.alarm = splitAlarm(index, digests);
      log('error', `alarm ${this.alarm}`);
    } else if (verdict === 'agrees' && this.alarm !== null) {
      this.alarm = null;
      log('info', `the alarm is over: a majority has this replica's state after entry ${index}`);
    }
  }
}

export function splitAlarm(index: number, digests: ReadonlyMap<number, number>): string {
  return `STATE_DIFFERS: the replicas have different states, and none has a majority: ${showDigests(index, digests)}. Responses depend on the replica that is asked. Start the voters that are down, or choose one replica and make a new group from its backup.`;
}
