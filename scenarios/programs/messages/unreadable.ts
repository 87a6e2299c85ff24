/** Remembers the messages of a run that could not be decoded, because each leaves a gap among the others. */

interface Way {
  readonly from: number;
  readonly to: number;
  readonly exchange: string | null;
}

export class Unreadable {
  /** By reason, with the first such message. */
  readonly failures = new Map<string, { count: number; readonly sample: string }>();
  /** By way: the highest term of the run when the last such message took it. */
  readonly #terms = new Map<string, number>();
  #highestTerm = 0;

  add(way: Way, reason: string, sample: () => string): void {
    this.failures.getOrInsertComputed(reason, () => ({ count: 0, sample: sample() })).count += 1;
    this.mayHaveMissed(way);
  }

  /** A request may have taken this way unseen. */
  mayHaveMissed({ from, to, exchange }: Way): void {
    this.#terms.set(`${from} ${to} ${exchange}`, this.#highestTerm);
  }

  seeTerm(term: number | null): void {
    this.#highestTerm = Math.max(this.#highestTerm, term ?? 0);
  }

  /** Whether a reply may answer such a message. */
  mayBeAnsweredBy({ from, to, exchange }: Way, term: number | null): boolean {
    return (term ?? 0) <= (this.#terms.get(`${to} ${from} ${exchange}`) ?? -1);
  }
}
