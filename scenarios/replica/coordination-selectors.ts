/**
 * Selectors for clients that hold or wait for a lock, in addition to those for Raft servers
 * (raft-selectors.ts).
 */
import type { Envelope, Observation } from '../../core/observe.ts';
import type { Random } from '../../core/ports.ts';
import { Locks } from '../../properties/run/locks.ts';
import type { WorldPlan } from '../../sim/plan.ts';
import { RaftSelectors } from './raft-selectors.ts';

/** Names and their meanings. */
export const coordinationSelectors = {
  'lock-holder': 'A client that holds a lock, chosen at random; preferably one whose lock others wait for.',
  waiter: 'A client that waits for a lock, chosen at random.',
};

export class CoordinationSelectors extends RaftSelectors {
  readonly #locks = new Locks();

  override observe(observation: Observation, envelope: Envelope, kind: string = observation.kind): void {
    switch (kind) {
      case 'completed':
        this.#locks.answered((observation as { session: number }).session, envelope.node);
        break;
      case 'lockQueued':
      case 'lockGranted':
      case 'lockFreed':
      case 'lockWaitEnded':
        this.#locks.observe(observation as Parameters<Locks['observe']>[0], envelope);
        break;
      default:
        super.observe(observation, envelope, kind);
    }
  }

  override resolve(name: string, random: Random, plan: WorldPlan): readonly number[] {
    if (name === 'waiter') {
      return this.#drawn(
        [...this.#locks.all.values()].flatMap((lock) => lock.waiting.map((one) => one.session)),
        random,
      );
    }
    if (name !== 'lock-holder') return super.resolve(name, random, plan);
    const held = [...this.#locks.all.values()].filter((lock) => lock.holder > 0);
    const wanted = held.filter((lock) => lock.waiting.length > 0);
    return this.#drawn(
      (wanted.length > 0 ? wanted : held).map((lock) => lock.holder),
      random,
    );
  }

  #drawn(sessions: readonly number[], random: Random): readonly number[] {
    const hosts = sessions.flatMap((session) => this.#locks.hostOf(session) ?? []);
    return hosts.length === 0 ? [] : [hosts[random.below(hosts.length)] as number];
  }
}
