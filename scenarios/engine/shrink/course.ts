/**
 * Notes when the faults of a run struck, when it paused, when leaders were elected, and when messages broke
 * rules of Raft.
 */
import type { Breach } from '../../../core/observe-messages.ts';
import type { Envelope } from '../../../core/observe.ts';
import type { Handlers } from '../../../properties/property.ts';
import { kindOfNote } from '../../../sim/faults/targets.ts';

/** Each list is in the order of time. */
export class Course {
  readonly strikes: { readonly episode: number; readonly atUs: number }[] = [];
  readonly elections: { readonly leader: number; readonly atUs: number }[] = [];
  readonly breaches: { readonly rule: Breach['rule']; readonly atUs: number }[] = [];
  readonly pauses: { readonly atUs: number; hasEnded: boolean }[] = [];
  /** When the first call of a client succeeded. 0: none did. */
  servedUs = 0;
  readonly on = {
    leaderElected: (_, { node, at }) => {
      this.elections.push({ leader: node, atUs: at });
    },
    recorded: (note, envelope) => this.#noted(note, envelope),
    pauseBegan: (_, { at }) => {
      this.pauses.push({ atUs: at, hasEnded: false });
    },
    pauseEnded: () => {
      for (const pause of this.pauses) pause.hasEnded = true;
    },
    raftSent: (sent, envelope) => {
      this.#noted(sent, envelope);
      if (sent.breach !== null) this.breaches.push({ rule: sent.breach.rule, atUs: envelope.at });
    },
  } satisfies Handlers;

  /** It counts elections as the triggers of faults do, so that their numbers fit. */
  #noted(observation: object, { node, at }: Envelope): void {
    if (kindOfNote(observation) === 'leaderElected') this.elections.push({ leader: node, atUs: at });
  }
}
