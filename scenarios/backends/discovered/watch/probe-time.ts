/**
 * Probes make a tight loop many times slower. The watchdog of a campaign must not take that time for a hang
 * of the program, and yet an endless loop must end.
 */
import { CannotRun } from '../../../../sim/cannot-run.ts';
import { currentGuest } from '../../../../sim/programs/index.ts';
import { heartbeat } from '../../../../sim/heartbeat.ts';

const PROBES_PER_BEAT = 1_000_000;
/** A limit in seconds would give each machine another result. */
const BEATS_MAX = 200;

export class ProbeTime {
  #probes = 0;
  /** The heartbeats since the virtual clock last moved. It stands still during a callback. */
  #beats = 0;
  #atUs: number | undefined;

  /** Each probe calls this. @throws CannotRun, which ends the world, if one callback runs too many probes */
  count(): void {
    this.#probes += 1;
    if (this.#probes < PROBES_PER_BEAT) return;
    const guest = currentGuest();
    const nowUs = guest?.ports.clock.monotonicUs();
    this.#beats = nowUs === this.#atUs ? this.#beats + 1 : 0;
    this.#atUs = nowUs;
    if (this.#beats < BEATS_MAX) {
      this.#probes = 0;
      return heartbeat();
    }
    const error = new CannotRun(
      'UNSUPPORTED',
      'The program computes for too long in one callback to be watched.',
      'Leave this route out with the option except.',
    );
    guest?.cannotRun(error);
    throw error;
  }
}
