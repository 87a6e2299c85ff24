/**
 * Finds out how the values of a history are wrapped, and holds back the events that depend on it. For
 * example, `add [7 1]` may add 1 to the set with the key 7, or add a pair to the only set. A read of `[7
 * nil]` settles that, and in Jepsen's tests of sets it is the last operation of the history.
 */
import { HistoryError } from './history-error.ts';
import type { SaidEvent } from './history-event.ts';
import { isKnownOperation } from './operation-names.ts';
import { bare, isPair, isReadOfKey, shapeShownBy, type ValueShape } from './value-shape.ts';

/** This many events take about a gigabyte while they are held back. */
const heldMax = 5_000_000;

export class ShapeFinder {
  /** `null` until an event has shown it. Then nothing is held. */
  #shape: ValueShape | null = null;
  /** The line of the event that showed the shape. */
  #shownIn = 0;
  #held: SaidEvent[] = [];
  /** Whether an operation that no built-in model has came without a key. */
  #hadOtherWithoutKey = false;

  /** The shape of the events that `take` and `end` have returned. */
  get shape(): ValueShape {
    return this.#shape ?? bare;
  }

  /**
   * @param known what an option or a header says about the shape
   * @returns the events that can be interpreted now, in their order
   * @throws HistoryError BAD_EVENT if events contradict each other, TOO_MANY_OPERATIONS
   */
  take(said: SaidEvent, known: Partial<ValueShape>): readonly SaidEvent[] {
    if (this.#shape !== null) {
      if (!this.#shape.keyed && known.keyed === undefined && isReadOfKey(said)) throw this.#contradicts(said);
      return [said];
    }
    const shown = this.#shownBy(said, known);
    if (shown === undefined && this.#held.length === 0 && !mayBeWrapped(said)) return [said];
    this.#held.push(said);
    if (shown === undefined) {
      if (this.#held.length > heldMax) throw tooManyHeld(said);
      return [];
    }
    this.#shownIn = said.place.line;
    return this.#release(shown);
  }

  /** Returns the events that are still held back. Pairs count as plain values if nothing said otherwise. */
  end(known: Partial<ValueShape>): readonly SaidEvent[] {
    return this.#release(this.#shape ?? { ...bare, ...known });
  }

  /**
   * A test with many keys may also have an operation without one, such as `init`. So such an operation shows
   * nothing, but after it only the operations of built-in models are trusted to show keys.
   */
  #shownBy(said: SaidEvent, known: Partial<ValueShape>): ValueShape | undefined {
    if (said.type !== 'invoke' || said.op !== undefined) return undefined;
    if (isKnownOperation(said.f)) return shapeShownBy(said, known);
    this.#hadOtherWithoutKey ||= !isPair(said.value);
    const isTrusted = !this.#hadOtherWithoutKey || (known.keyed !== undefined && isPair(said.value));
    return isTrusted ? shapeShownBy(said, known) : undefined;
  }

  #release(shape: ValueShape): readonly SaidEvent[] {
    const held = this.#held;
    this.#shape = shape;
    this.#held = [];
    return held;
  }

  #contradicts({ f, value, place }: SaidEvent): HistoryError {
    return new HistoryError(
      'BAD_EVENT',
      place,
      `this ${f} of ${JSON.stringify(value)} looks like [key value], but the operation in line ${this.#shownIn} has no key`,
      'give each operation its key; or --no-keyed, if the pairs are values and not keys',
    );
  }
}

function mayBeWrapped({ type, op, value }: SaidEvent): boolean {
  return type === 'invoke' && op === undefined && isPair(value);
}

function tooManyHeld({ place }: SaidEvent): HistoryError {
  return new HistoryError(
    'TOO_MANY_OPERATIONS',
    place,
    `the values are pairs, and ${heldMax} events have not shown whether they are [key value]`,
    '--keyed if they are, or --no-keyed if the pairs are the values themselves',
  );
}
