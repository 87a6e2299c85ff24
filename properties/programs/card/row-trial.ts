/**
 * A report card is a table that shows how a user's lock behaves. Each *row* stands for one condition, such as
 * "long pauses", and each run belongs to one row. This file decides whether a run has really produced that
 * condition. A pause that hits an idle worker process proves nothing, so that run must not count as a pass.
 *
 * A run is either a *sample*, whose faults and calls are random, or a *script*, which injects one fault at
 * one step of the library, such as between its GET and its DEL. The worker that makes this step is the
 * *victim*, and the callers in other workers are its *rivals*.
 */
import type { Call, Hold } from './calls.ts';
import { VICTIM, type AimedStep, type CardRun } from './run-facts.ts';
import type { Terms } from './terms.ts';
import type { Trouble } from './troubles.ts';

export class RowTrial {
  readonly #run: CardRun;
  /**
   * Whether the row's condition has occurred. For example, a sample's fault has hit a worker during a call,
   * or a script's fault has begun at the planned step.
   */
  #isHit: boolean;
  /** The script's fault, once it has begun at the planned step. A sample has none. */
  #fault: Trouble | undefined;
  /** Whether a rival has had a call in progress during that fault. */
  #hadRival: boolean;

  constructor(run: CardRun, kind: Terms['kind']) {
    // A barrier needs no rival: some scripts keep a participant away during the fault on purpose.
    this.#hadRival = kind === 'barrier';
    this.#run = run;
    this.#isHit = run.row.needs === 'nothing';
  }

  /**
   * Whether the run counts as a test of its row. A script also needs a rival: if nobody else asks for the
   * lock while the victim is paused, even a broken lock cannot have two holders.
   */
  get counts(): boolean {
    return this.#isHit && (this.#fault === undefined || this.#hadRival);
  }

  /**
   * The step at which the script's fault has begun. Undefined if it has not begun there, and for a sample.
   */
  get step(): AimedStep | undefined {
    return this.#fault && this.#run.aim?.step;
  }

  /**
   * Records that a fault has begun. A script's fault has met its step only if it begins at the very time that
   * the step had in the same run without the fault.
   * @param open the calls that are in progress
   */
  troubled(trouble: Trouble, open: ReadonlySet<Call>): void {
    const { aim } = this.#run;
    if (aim === undefined) {
      this.#isHit ||= [...open].some(({ worker }) => trouble.workers.includes(worker));
    } else if (this.#fault === undefined && trouble.fromUs === (aim.step?.atUs ?? trouble.fromUs)) {
      this.#fault = trouble;
      this.#isHit = true;
      for (const call of open) this.asked(call, trouble.fromUs);
    }
  }

  /** Records that a call asks for the lock, which may make it a rival. */
  asked({ worker }: Call, nowUs: number): void {
    if (this.#fault === undefined || worker === VICTIM) return;
    // After a kill, later callers count too, because they meet the lock that the dead worker left behind.
    this.#hadRival ||= nowUs <= this.#fault.toUs || this.#fault.effect === 'kill';
  }

  /** Records that a holder has worked for a whole lease, or that a participant of a barrier was that late. */
  tookLong(): void {
    this.#isHit ||= this.#run.row.needs === 'long-work';
  }

  /**
   * Returns the duration for the row's title, as in "long pauses, up to 2.1 s". That is the longest work in
   * the row "long work", the length of the pause in a script that pauses, and otherwise 0.
   */
  longestUs(holds: readonly Hold[], endUs: number): number {
    if (this.#run.row.needs === 'long-work')
      return Math.max(0, ...holds.map(({ enteredUs, leftUs }) => Math.min(leftUs, endUs) - enteredUs));
    const { fromUs = endUs, toUs = endUs } = (this.step?.isPause === true ? this.#fault : undefined) ?? {};
    return Math.min(toUs, endUs) - fromUs;
  }
}
