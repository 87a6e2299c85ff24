/**
 * While the addresses of messages may stand for several Raft groups, a checker gets only what the messages of
 * each address prove alone. What they prove together waits until the run shows that they are one group.
 */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { addAt } from '../../map-entries.ts';

type Check = (sent: ObservationOf<'raftSent'>, envelope: Envelope) => void;

export class UntilOneGroup {
  readonly #check: Check;
  /** By the group that the messages themselves name. */
  readonly #held = new Map<string | null, Parameters<Check>[]>();

  constructor(check: Check) {
    this.#check = check;
  }

  add(sent: ObservationOf<'raftSent'>, envelope: Envelope): void {
    const { apart, message, to } = sent;
    if (to === envelope.node) return;
    if (apart !== undefined) {
      // The world uses one envelope for all observations.
      addAt(this.#held, message.group, [sent, { ...envelope }]);
      return this.#check({ ...sent, ...apart }, envelope);
    }
    for (const earlier of this.#held.get(message.group) ?? []) this.#check(...earlier);
    this.#held.delete(message.group);
    this.#check(sent, envelope);
  }

  /** If the run has left the question open, a violation of the single group becomes a warning. */
  end(): void {
    for (const held of this.#held.values())
      if (held.at(-1)?.[0].apart?.mayNamePeers === true)
        for (const [sent, envelope] of held) this.#check({ ...sent, doubt: 'groups' }, envelope);
  }
}
