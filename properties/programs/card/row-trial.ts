/** Decides whether a run has tried what its row stands for. If not, it counts for no cell. */
import type { Call, Hold } from './calls.ts';
import { VICTIM, type AimedStep, type CardRun } from './run-facts.ts';
import type { Terms } from './terms.ts';
import type { Trouble } from './troubles.ts';

export class RowTrial {
  readonly #run: CardRun;
  /** Whether the fault of a sample has met a call, or that of a script its step. */
  #isHit: boolean;
  /** The fault of a script, once it has met its step. */
  #fault: Trouble | undefined;
  /** Whether another worker than the victim of a script has had a call open during that fault. */
  #hadRival: boolean;

  constructor(run: CardRun, kind: Terms['kind']) {
    // At a barrier, a participant that stays away is part of the test.
    this.#hadRival = kind === 'barrier';
    this.#run = run;
    this.#isHit = run.row.needs === 'nothing';
  }

  /** Alone, the victim of a script checks nothing. */
  get counts(): boolean {
    return this.#isHit && (this.#fault === undefined || this.#hadRival);
  }

  /** Undefined unless the fault of a script has begun at its step. */
  get step(): AimedStep | undefined {
    return this.#fault && this.#run.aim?.step;
  }

  /** @param open the calls that have not ended */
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

  asked({ worker }: Call, nowUs: number): void {
    if (this.#fault === undefined || worker === VICTIM) return;
    // Later callers still compete with what a killed one has left behind.
    this.#hadRival ||= nowUs <= this.#fault.toUs || this.#fault.effect === 'kill';
  }

  /** Work has taken a lease or more, or a participant has come that late. */
  tookLong(): void {
    this.#isHit ||= this.#run.row.needs === 'long-work';
  }

  /** The longest work in the row of long work, or the pause of a script. Otherwise 0. */
  longestUs(holds: readonly Hold[], endUs: number): number {
    if (this.#run.row.needs === 'long-work')
      return Math.max(0, ...holds.map(({ enteredUs, leftUs }) => Math.min(leftUs, endUs) - enteredUs));
    const { fromUs = endUs, toUs = endUs } = (this.step?.isPause === true ? this.#fault : undefined) ?? {};
    return Math.min(toUs, endUs) - fromUs;
  }
}
