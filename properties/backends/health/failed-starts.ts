/**
 * Checks a server that dies before it listens. Most backends fail fast if a dependency is away, and their
 * supervisor starts them again. That is only wrong if they never come up.
 */
import type { Violation } from '../../finding.ts';
import type { Handlers, WatchContext } from '../../property.ts';
import { GIVES_UP_US } from '../../programs/services/streaks.ts';
import { serviceOf } from './check.ts';
import { FaultsInForce } from './faults-in-force.ts';

export interface FailedStart {
  readonly node: number;
  /** The last death would be this violation if the program had been serving. */
  readonly violation: Violation;
  /** The deaths in a row. */
  readonly count: number;
}

interface Streak extends FailedStart {
  readonly firstUs: number;
  readonly lastUs: number;
}

export interface Verdicts {
  cameUp(start: FailedStart): void;
  neverUp(start: FailedStart): void;
}

export class FailedStarts {
  readonly #context: WatchContext;
  readonly #verdicts: Verdicts;
  /** The hosts whose program has listened since it started. */
  readonly #listening = new Set<number>();
  readonly #streaks = new Map<number, Streak>();
  readonly #faults = new FaultsInForce();

  constructor(context: WatchContext, verdicts: Verdicts) {
    this.#context = context;
    this.#verdicts = verdicts;
  }

  /** Call `died` before these handlers get the note of the same exit. */
  readonly on: Handlers = {
    ...this.#faults.on,
    listened: (_, { node }) => {
      this.#listening.add(node);
      const streak = this.#streaks.get(node);
      this.#streaks.delete(node);
      if (streak !== undefined) this.#verdicts.cameUp(streak);
    },
    exited: (_, { node }) => this.#listening.delete(node),
    crashed: (_, { node }) => this.#listening.delete(node),
  };

  /** Whether the host runs a server that has not listened yet. */
  isStarting(node: number): boolean {
    const listeners = this.#context.programs?.baseline?.listeners ?? [];
    return !this.#listening.has(node) && listeners.includes(serviceOf(this.#context, node));
  }

  died(node: number, atUs: number, violation: Violation): void {
    const before = this.#streaks.get(node);
    const { faultFreeSinceUs } = this.#faults;
    const isUnexcused = before !== undefined && faultFreeSinceUs <= before.lastUs;
    const firstUs = before?.firstUs ?? atUs;
    const streak = { node, violation, count: (before?.count ?? 0) + 1, firstUs, lastUs: atUs };
    this.#streaks.set(node, streak);
    if (isUnexcused && atUs - Math.max(firstUs, faultFreeSinceUs) >= GIVES_UP_US)
      this.#verdicts.neverUp(streak);
  }

  /** The last rest of the run has waited for them. */
  end(): void {
    for (const streak of this.#streaks.values()) this.#verdicts.neverUp(streak);
  }
}
