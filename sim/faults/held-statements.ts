/** The SQL statements of one host that faults aim at, by the ids of their requests. */
export class HeldStatements {
  readonly #stops = new Map<string, number>();
  readonly #held = new Set<string>();

  /** A trigger waits for this statement. It stops before this row, so that a fault can begin there. */
  stopAt(request: string, row: number): void {
    this.#stops.set(request, row);
  }

  /** @returns the row before which the statement stops, from 1; undefined: no trigger waits for it */
  takeStop(request: string): number | undefined {
    const row = this.#stops.get(request);
    this.#stops.delete(request);
    return row;
  }

  hold(request: string, on: boolean): void {
    if (on) this.#held.add(request);
    else this.#held.delete(request);
  }

  isHeld(request: string): boolean {
    return this.#held.has(request);
  }
}
