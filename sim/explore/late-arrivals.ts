/**
 * Finds the points at which a message that is held back can arrive.
 *
 * Until it arrives, a held message is the same as a lost one. So the run that loses a message also shows all
 * points at which that message could arrive instead.
 *
 * The receiver can tell two such points apart only if it has handled an event between them, or if the clock
 * has advanced. Either is one _step_ of the message's wait.
 */
import { START } from '../events.ts';
import type { Deviation } from './schedule.ts';
import type { Missing, SteeredOrder } from './steered-order.ts';

export class LateArrivals {
  private readonly stepsMax: number;
  private readonly steps = new Map<Missing, number>();
  /** The messages for which the last event was a step. */
  private readonly stepped = new Set<Missing>();
  private nowUs = 0;

  constructor(stepsMax: number) {
    this.stepsMax = stepsMax;
  }

  /** Call it after each event. */
  handled({ world, missing, late }: SteeredOrder): void {
    const hasAdvanced = world.nowUs > this.nowUs;
    this.nowUs = world.nowUs;
    // Several held messages may arrive one after the other, also at different hosts.
    if (late === null && this.stepped.size > 0) this.stepped.clear();
    for (const message of missing) {
      const { host } = message.entry;
      if (!world.isUp(host) || (world.lastHost !== host && !hasAdvanced)) continue;
      this.steps.set(message, this.stepsOf(message) + 1);
      this.stepped.add(message);
    }
  }

  stepsOf(message: Missing): number {
    return this.steps.get(message) ?? 0;
  }

  /** Whether an arrival of this message now is tried together with other deviations. */
  combines(message: Missing): boolean {
    return this.stepped.has(message) && this.stepsOf(message) <= this.stepsMax;
  }

  /**
   * The deviations that let a missing message arrive now.
   * @param isAlone the schedule has no other deviation, so there is time to try every point
   */
  possibleAt({ world, due, missing, point }: SteeredOrder, isAlone: boolean): Deviation[] {
    const isRunning = (host: number): boolean =>
      world.isUp(host) && !due.some((entry) => entry.kind === START && entry.host === host);
    return missing
      .filter((message) => (isAlone ? point > message.since + 1 : this.combines(message)))
      .filter(({ entry }) => isRunning(entry.host))
      .map(({ since, entry }) => ({ point: since, kind: 'overtaken', host: entry.host, until: point }));
  }
}
