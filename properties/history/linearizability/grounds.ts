/**
 * Finds out whether any response of a history could have contradicted the model. If none could, as when every
 * read has failed, then every system passes, and "linearizable" says nothing about the one that was tested.
 *
 * It asks the model, so it works for a user's model, too. A response could have been wrong if the model
 * refuses it in some state, or refuses a similar response.
 */
import type { Operation } from '../history.ts';
import { identityOf, type AnyModel } from './model.ts';

type Answered = Pick<Operation, 'op' | 'value'>;

const foreignText = 'a response that no system gives';
/** The state follows only this many operations, because that of a collection grows with each. */
const followedMax = 1_000;
/** This many first operations are also tried in the states that the later ones among them leave. */
const earlyMax = 64;
/** The greatest number of fields or elements of a response that are changed, one at a time. */
const partsMax = 8;

export class Grounds {
  /** Whether the model has turned out to depend on some response. */
  areFound = false;
  readonly #model: AnyModel;
  readonly #early: Answered[] = [];
  #state: unknown;
  #followed = 0;

  constructor(model: AnyModel) {
    this.#model = model;
    this.#state = model.init();
  }

  /** @param operation after the model's `prepare` */
  take(operation: Pick<Operation, 'op' | 'outcome' | 'value'>): void {
    const model = this.#model;
    const { op, outcome, value } = operation;
    if (this.areFound || outcome !== 'ok' || model.handles?.(op) === false) return;
    const next = this.#after(this.#state, operation);
    // The `null` of a read says that nothing was there. That of a write says nothing.
    const others = value === null && this.#isRead(operation, next) ? [foreignText] : similarTo(value);
    this.#followed += 1;
    if (this.#followed <= earlyMax) this.#early.push(operation);
    const again = this.#followed <= earlyMax ? this.#early : [operation];
    this.areFound =
      next === null ||
      this.#after(model.init(), operation) === null ||
      again.some((one) => this.#after(next, one) === null) ||
      others.some((other) => this.#after(this.#state, { op, value: other }) === null);
    if (this.#followed <= followedMax) this.#state = next;
  }

  /** A user's model need not declare its reads. They then show by leaving the state as it was. */
  #isRead({ op, value }: Answered, next: unknown): boolean {
    const model = this.#model;
    if (model.readOnly !== undefined) return model.readOnly(op, value);
    if (next === this.#state) return true;
    // The identity of a collection takes long, so only the first operations may return a copy.
    return (
      next !== null && this.#followed < earlyMax && identityOf(model, next) === identityOf(model, this.#state)
    );
  }

  /**
   * A model may throw in a state that no real order reaches, or for a made-up response. That is a refusal.
   */
  #after(state: unknown, { op, value }: Answered): unknown {
    try {
      return this.#model.step(state, op, value) ?? null;
    } catch {
      return null;
    }
  }
}

/** Other responses of the same form. An empty response has none. */
function similarTo(value: unknown): readonly unknown[] {
  if (typeof value === 'number')
    return [value + 1, value - 1, Number.MAX_SAFE_INTEGER, Number.MIN_SAFE_INTEGER];
  if (typeof value === 'boolean') return [!value];
  if (typeof value === 'string') return ['', foreignText];
  if (typeof value !== 'object' || value === null) return [];
  // Inside a response, `null` is a value like any other.
  const othersOf = (part: unknown): readonly unknown[] => (part === null ? [foreignText] : similarTo(part));
  if (Array.isArray(value)) {
    const items: readonly unknown[] = value;
    const changed = items
      .slice(0, partsMax)
      .flatMap((item, i) => othersOf(item).map((x) => items.with(i, x)));
    return [[...items, foreignText], ...changed];
  }
  return Object.entries(value)
    .slice(0, partsMax)
    .flatMap(([name, part]) => othersOf(part).map((other) => ({ ...value, [name]: other })));
}

/** @param operations after the model's `prepare` */
export function hasGrounds(model: AnyModel, operations: readonly Operation[]): boolean {
  const grounds = new Grounds(model);
  for (const operation of operations) {
    grounds.take(operation);
    if (grounds.areFound) return true;
  }
  return false;
}
