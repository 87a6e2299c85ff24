/**
 * Orders the tasks of a campaign whose scenarios do not simply take turns. Each scenario still gets all its
 * seeds, in ascending order. So the order matters only if a violation or a time limit ends the campaign.
 */
import { leastIndex } from 'd3-array';
import { defined } from '../../../core/assert.ts';

/**
 * When the runs of a scenario are due: `{ first: 2, every: 10 }` means at 2, 12, 22 and so on. These numbers
 * are only compared with each other, and never with a clock, so the order is the same on every machine.
 */
export interface Pace {
  readonly first: number;
  readonly every: number;
}

export interface Turn {
  /** The position of the scenario's pace. */
  readonly scenario: number;
  /** How many turns that scenario has had before. */
  readonly ordinal: number;
}

export class PacedOrder {
  readonly #seeds: number;
  readonly #scenarios: { readonly pace: Pace; taken: number }[];
  /** Made on demand, because a soak asks for far more seeds than it runs. */
  readonly #turns: Turn[] = [];

  /**
   * @param seeds of each scenario
   * @param beginsWithRound no scenario has its second turn before all have had their first
   */
  constructor(paces: readonly Pace[], seeds: number, beginsWithRound = false) {
    this.#seeds = seeds;
    this.#scenarios = paces.map((pace) => ({ pace, taken: 0 }));
    if (beginsWithRound) while (this.#turns.length < paces.length) this.#addTurn(1);
  }

  /** @param number less than the number of scenarios times their seeds */
  at(number: number): Turn {
    while (this.#turns.length <= number) this.#addTurn(this.#seeds);
    return defined(this.#turns[number], 'the turn was just made');
  }

  /** Gives the next turn to the scenario that is due first, among those with fewer than `turnsMax`. */
  #addTurn(turnsMax: number): void {
    const due = this.#scenarios.map(({ pace, taken }) =>
      taken < turnsMax ? pace.first + taken * pace.every : Infinity,
    );
    const scenario = leastIndex(due) ?? -1;
    const next = defined(this.#scenarios[scenario], 'a campaign has a scenario');
    this.#turns.push({ scenario, ordinal: next.taken });
    next.taken += 1;
  }
}
