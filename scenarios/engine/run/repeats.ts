/** The calls that faults make a client send again. */
import type { CallToRepeat } from '../../../core/ports.ts';

export interface Repeat {
  /** The id of the first call. */
  readonly id: number;
  readonly onRepeated: () => void;
}

export class Repeats {
  /** Faults that wait for a call of their kind. */
  readonly #waiting = new Map<'next' | 'unknown', () => void>();
  readonly #due: Repeat[] = [];
  /** Asks for an event in which `takeDue` is called. */
  readonly #wake: () => void;

  constructor(wake: () => void) {
    this.#wake = wake;
  }

  ask(which: CallToRepeat, onRepeated: () => void): void {
    if (typeof which === 'number') this.#add({ id: which, onRepeated });
    else this.#waiting.set(which, onRepeated);
  }

  /** A planned call has begun (`next`), or has ended with an unknown result. */
  met(kind: 'next' | 'unknown', id: number): void {
    const onRepeated = this.#waiting.get(kind);
    if (onRepeated === undefined) return;
    this.#waiting.delete(kind);
    this.#add({ id, onRepeated });
  }

  get isDue(): boolean {
    return this.#due.length > 0;
  }

  takeDue(): readonly Repeat[] {
    return this.#due.splice(0);
  }

  #add(repeat: Repeat): void {
    this.#due.push(repeat);
    this.#wake();
  }
}
