/**
 * Tells Jepsen's JSON from our own JSON Lines. Both have `type`, `process`, `f` and `value`, but the `value`
 * of an end is the response in ours, and the completed request in Jepsen's (`meaning.ts`).
 *
 * A history is Jepsen's if its events stand in one array, are numbered by `index`, have kept the colons of
 * keywords, or have a `time` and a nemesis. Its first end must also repeat `f`, as all ends of Jepsen do. An
 * invocation alone proves nothing, because `index` may be a field of its request. So the events up to the
 * first end are held back.
 */
import { jsonIn } from '../../../core/text/plain-data.ts';
import { isSteps } from '../linearizability/models/transaction-steps.ts';
import { withoutColon } from './meaning.ts';

/** Splits a text into its events while it arrives. */
export interface Cutter<Part> {
  push(text: string): Iterable<Part>;
  end(): Iterable<Part>;
}

/** If this many events come before the first end, they decide without it. */
const heldMax = 10_000;

interface EventText {
  readonly text: string;
}

export class JepsenJson<Part extends EventText> implements Cutter<Part> {
  /** Final once `push` or `end` has yielded a part. */
  isJepsens = true;
  readonly #cutter: Cutter<Part>;
  readonly #isArray: boolean;
  #hasNemesis = false;
  /** `null` once it is decided. */
  #held: Part[] | null = [];

  constructor(cutter: Cutter<Part>, isArray: boolean) {
    this.#cutter = cutter;
    this.#isArray = isArray;
  }

  push(text: string): Iterable<Part> {
    return this.#held === null ? this.#cutter.push(text) : this.#holding(this.#cutter.push(text));
  }

  *end(): Iterable<Part> {
    yield* this.#holding(this.#cutter.end());
    yield* this.#release();
  }

  *#holding(parts: Iterable<Part>): Iterable<Part> {
    for (const part of parts) {
      if (this.#held === null) {
        yield part;
        continue;
      }
      this.#held.push(part);
      if (this.#decides(part.text) || this.#held.length === heldMax) yield* this.#release();
    }
  }

  #release(): readonly Part[] {
    const held = this.#held ?? [];
    this.#held = null;
    return held;
  }

  /** Whether this event settles the question. */
  #decides(text: string): boolean {
    if (isOfNemesis(text)) {
      this.#hasNemesis = true;
      return false;
    }
    const { type, f, value, index, time, timeUs } = (jsonIn(text) ?? {}) as {
      readonly [name: string]: unknown;
    };
    this.isJepsens =
      typeof type === 'string' &&
      (f !== undefined || isSteps(value)) &&
      timeUs === undefined &&
      (this.#isArray ||
        Number.isInteger(index) ||
        type.startsWith(':') ||
        (this.#hasNemesis && time !== undefined));
    return !this.isJepsens || withoutColon(type as string) !== 'invoke';
  }
}

/**
 * Whether the line is one event of the nemesis. The text decides, because its value need not be valid here:
 * it may hold `NaN`, or a time in nanoseconds. A client's event would name a second process.
 */
export function isOfNemesis(text: string): boolean {
  return /"process"\s*:\s*":?nemesis"/.test(text) && !/"process"\s*:(?!\s*":?nemesis")/.test(text);
}
