/**
 * A replica that runs a user's functions as on a real host (core/host/calls/): later, and in batches. Dice
 * take the place of real time, and decide which calls are slow or exceed their limit.
 */
import { refused } from '../../core/machine/user/execute.ts';
import type { DiskError, Ports, Random } from '../../core/ports.ts';
import type { ReplicaOptions } from '../../core/replica/options.ts';
import { Replica } from '../../core/replica/replica.ts';
import type { Supervisor } from '../../core/replica/supervisor.ts';

export class SupervisedReplica extends Replica {
  readonly #random: Random;

  constructor(ports: Ports, options: ReplicaOptions) {
    super(ports, { ...options, supervisor: supervisorOf(ports) });
    this.#random = ports.random;
  }

  override receive(from: number, message: unknown): void {
    super.receive(from, message);
    if (this.#random.below(3) === 0) this.#turn();
  }

  override synced(token: number, error: DiskError | null): void {
    super.synced(token, error);
    this.#turn();
  }

  override wake(key: number): void {
    super.wake(key);
    this.#turn();
  }

  #turn(): void {
    const { commands, queries } = this.waitingCalls;
    if (commands + queries > 0) this.runCalls();
    if (this.#random.below(40) === 0) this.expectPauseOf(this.#random.below(3), 50_000);
  }
}

function supervisorOf({ random, clock }: Ports): Supervisor {
  let busyUntilUs = 0;
  return {
    run(calls) {
      // A long wait makes clients repeat their requests.
      if (random.below(100) === 0) busyUntilUs = clock.monotonicUs() + 400_000;
      if (clock.monotonicUs() < busyUntilUs) return [];
      const count = random.below(8) === 0 ? random.below(calls.length) : calls.length;
      const results = calls.slice(0, count).map((call) => call.run());
      // The last call is interrupted just before its end.
      const isLate = calls[count - 1]?.identity().endsWith(String(random.below(50))) === true;
      return isLate ? [...results.slice(0, -1), refused({ error: 'TIME_LIMIT' })] : results;
    },
    isSlow: (call) => call.identity().length % 2 === random.below(2),
  };
}
