/**
 * A depth-first search for a valid order of etcd's operations (Wing and Gong, "Testing and verifying
 * concurrent objects", 1993). The revisions fix almost the whole order, so the search mostly has one way to
 * go. It has to guess where no response claims a revision: one of the writes of unknown outcome must have
 * created it.
 */
import { addAt } from '../../../../map-entries.ts';
import { progressEvery } from '../../search/progress.ts';
import { apply } from './apply.ts';
import { Foresight } from './foresight.ts';
import { deadlineOf, Guesser, type Budget, type Guess, type OptionalSet, type Situation } from './guesser.ts';
import { readRange, type Refusal } from './read-range.ts';
import { createsRevision, hasRevision, isReadOnly, revisionBefore, type EtcdOperation } from './requests.ts';
import { firstJump, startOf } from './revision-order.ts';
import { storeAt, type Store } from './store.ts';

export type RevisionSearch =
  | { readonly verdict: 'ok'; readonly order: readonly EtcdOperation[] }
  | {
      readonly verdict: 'violation' | 'undecided';
      /** The highest revision that some order has reached. */
      readonly reached: number;
      /** By id: why an operation was refused at the highest revision at which it was tried. */
      readonly refusals: ReadonlyMap<number, { readonly revision: number; readonly why: Refusal }>;
      /** The operations of unknown outcome that took effect in some order. The others make no difference. */
      readonly guessed: ReadonlySet<EtcdOperation>;
    };

/**
 * @param operations an operation of unknown outcome that has a value can only take effect with that response
 * @param patience the search is undecided after so many steps without reaching a higher revision
 */
export function searchByRevision(
  operations: readonly EtcdOperation[],
  budget: Budget,
  patience: number,
): RevisionSearch {
  const jump = firstJump(operations);
  if (jump !== null)
    return { verdict: 'violation', reached: jump.from, refusals: new Map(), guessed: new Set() };
  return new Search(operations, budget, patience).run();
}

/** The beginning of an order. */
interface Position extends Situation {
  /** The index of the first required operation that was invoked too late to be open. */
  readonly next: number;
  /** The operations that were placed since the previous position. */
  readonly placed: readonly EtcdOperation[];
}

/** A position, and the guess that leads to it, if one does. */
type Successor = readonly [Position, Guess | null];

/** A position on the path of the search. */
interface Frame {
  readonly position: Position;
  readonly guess: Guess | null;
  readonly successors: Iterator<Successor>;
  /** The optional operations that were missed from here on, because they are placed already. */
  missed: OptionalSet;
}

class Search {
  readonly #budget: Budget;
  readonly #patience: number;
  readonly #start: number;
  readonly #foresight: Foresight;
  readonly #guesser: Guesser;
  /** The operations that have taken effect, in order of invocation. */
  readonly #required: readonly EtcdOperation[];
  /** The ranges at a given revision, by that revision. Their keys are compared as soon as it is reached. */
  readonly #rangesAt = new Map<number, EtcdOperation[]>();
  /**
   * By the required operations that remain, and by store: what the search has missed when it failed from
   * there. It would fail again wherever these operations are placed, whichever other guesses have led there.
   */
  readonly #deadEnds = new Map<string, Map<string, OptionalSet[]>>();
  readonly #refusals = new Map<number, { readonly revision: number; readonly why: Refusal }>();
  readonly #guessed = new Set<EtcdOperation>();
  #reached: number;
  #leftWhenReached: number;

  constructor(operations: readonly EtcdOperation[], budget: Budget, patience: number) {
    this.#budget = budget;
    this.#patience = patience;
    this.#leftWhenReached = budget.left;
    const start = startOf(operations);
    this.#start = start;
    this.#reached = start;
    this.#foresight = new Foresight(operations, start);
    const sorted = operations.toSorted((a, b) => a.invokedAt - b.invokedAt || a.id - b.id);
    const isRequired = requiredAmong(operations, start);
    this.#required = sorted.filter(isRequired);
    const optional = sorted.filter((one) => !isRequired(one) && !isReadOnly(one.op, one.value));
    this.#guesser = new Guesser(operations, optional, this.#foresight, budget);
    for (const one of this.#required) {
      const revision = one.op.f === 'range' ? one.op.revision : undefined;
      if (revision !== undefined && one.value?.kvs !== undefined) addAt(this.#rangesAt, revision, one);
    }
  }

  run(): RevisionSearch {
    const store = this.#readAtRevision(storeAt(this.#start));
    const first = store && this.#settle({ store, open: [], next: 0, used: 0n, placed: [] });
    const path = first === null ? [] : [this.#frameOf([first, null])];
    let leftAtReport = this.#budget.left;
    for (let frame = path.at(-1); frame !== undefined; frame = path.at(-1)) {
      if (frame.position.open.length === 0) {
        return { verdict: 'ok', order: path.flatMap(({ position }) => position.placed) };
      }
      const { left } = this.#budget;
      if (leftAtReport - left >= progressEvery) {
        this.#budget.onProgress?.(leftAtReport - left);
        leftAtReport = left;
      }
      if (left <= 0 || this.#leftWhenReached - left > this.#patience) return this.#stopped('undecided');
      const next = frame.successors.next();
      if (next.done === true) {
        this.#noteDeadEnd(frame);
        path.pop();
        inheritMissed(path.at(-1), frame.guess, frame.missed);
        continue;
      }
      const [position, guess] = next.value;
      const missed = this.#missedAtDeadEnd(position);
      if (missed !== undefined) inheritMissed(frame, guess, missed);
      else if (guess?.isFree === false) frame.missed |= guess.bits;
      else path.push(this.#frameOf(next.value));
    }
    return this.#stopped('violation');
  }

  #frameOf([position, guess]: Successor): Frame {
    if (position.store.revision > this.#reached) {
      this.#reached = position.store.revision;
      this.#leftWhenReached = this.#budget.left;
    }
    return { position, guess, successors: this.#successors(position), missed: 0n };
  }

  #noteDeadEnd({ position, missed }: Frame): void {
    const byStore = this.#deadEnds.getOrInsertComputed(
      remainingOf(position),
      () => new Map<string, OptionalSet[]>(),
    );
    addAt(byStore, this.#identityOf(position), missed);
  }

  /** `undefined`: the position is not known to be a dead end. */
  #missedAtDeadEnd(position: Position): OptionalSet | undefined {
    const known = this.#deadEnds.get(remainingOf(position))?.get(this.#identityOf(position));
    this.#budget.left -= (known?.length ?? 0) >>> 3;
    return known?.find((missed) => (missed & position.used) === missed);
  }

  #stopped(verdict: 'violation' | 'undecided'): RevisionSearch {
    return { verdict, reached: this.#reached, refusals: this.#refusals, guessed: this.#guessed };
  }

  #identityOf({ store }: Position): string {
    this.#budget.left -= 1 + (store.slots.length >>> 1);
    return this.#foresight.identityOf(store);
  }

  *#successors(position: Position): Generator<Successor> {
    const { store, open, used } = position;
    // The revision stays until every operation that has returned it is placed.
    const mayRise = open.every((one) => !hasRevision(one) || one.value.revision > store.revision);
    for (const operation of open) {
      if (isReadOnly(operation.op, operation.value) || !isDue(operation, store)) continue;
      const rest = { ...position, open: open.filter((other) => other !== operation) };
      for (const after of this.#apply(store, operation)) {
        if (mayRise || after.revision === store.revision) yield* this.#place(rest, operation, after, null);
      }
    }
    for (const guess of this.#guesser.guessesIn(position, mayRise)) {
      if (guess.isFree) this.#guessed.add(guess.operation);
      yield* this.#place({ ...position, used: used | guess.bits }, guess.operation, guess.after, guess);
    }
  }

  *#place(
    position: Position,
    operation: EtcdOperation,
    after: Store,
    guess: Guess | null,
  ): Generator<Successor> {
    const store = after.revision === position.store.revision ? after : this.#readAtRevision(after);
    if (store !== null) yield [this.#settle({ ...position, store, placed: [operation] }), guess];
  }

  /**
   * Opens the operations that real time now allows, and places each read that fits, since waiting gains
   * nothing.
   */
  #settle(position: Position): Position {
    let { store, next } = position;
    const open: EtcdOperation[] = [];
    const placed = [...position.placed];
    const take = (operation: EtcdOperation): void => {
      const isRead = isReadOnly(operation.op, operation.value) && isDue(operation, store);
      const [after] = isRead ? this.#apply(store, operation) : [];
      (after === undefined ? open : placed).push(operation);
      store = after ?? store;
    };
    position.open.forEach(take);
    for (; next < this.#required.length && this.#required[next]!.invokedAt <= deadlineOf(open); next += 1) {
      take(this.#required[next]!);
    }
    return { store, open, next, used: position.used, placed };
  }

  /** Compares a store with the ranges that read its revision. `null`: one of them contradicts it. */
  #readAtRevision(reached: Store): Store | null {
    let store = reached;
    for (const operation of this.#rangesAt.get(store.revision) ?? []) {
      if (operation.op.f !== 'range') continue;
      this.#budget.left -= costOfStep(operation);
      const next = readRange(store, operation.op, operation.value ?? {});
      if (typeof next === 'string') {
        this.#refuse(operation, store, next);
        return null;
      }
      store = next;
    }
    return store;
  }

  #apply(store: Store, operation: EtcdOperation): readonly Store[] {
    this.#budget.left -= costOfStep(operation);
    const stores = apply(store, operation.op, operation.value);
    if (typeof stores !== 'string') return stores;
    this.#refuse(operation, store, stores);
    return [];
  }

  #refuse({ id }: EtcdOperation, { revision }: Store, why: Refusal): void {
    if (revision > (this.#refusals.get(id)?.revision ?? 0)) this.#refusals.set(id, { revision, why });
  }
}

/**
 * Tells which operations the order must contain: those that have returned. If the store was not empty at the
 * start, an operation is exempt if it may have taken effect before the revision `start` was reached.
 */
function requiredAmong(operations: readonly EtcdOperation[], start: number): (one: EtcdOperation) => boolean {
  const firstReturn = operations
    .filter(hasRevision)
    .reduce((at, one) => Math.min(at, one.completedAt), Infinity);
  return (one) => {
    if (one.outcome !== 'ok') return false;
    if (start === 1) return true;
    if (!hasRevision(one)) return one.invokedAt > firstReturn;
    return one.value.revision > start || createsRevision(one.op, one.value) !== 'maybe';
  };
}

/** The operation of a free guess was missed only because of that guess, so it does not count before it. */
function inheritMissed(frame: Frame | undefined, guess: Guess | null, missed: OptionalSet): void {
  if (frame !== undefined) frame.missed |= guess?.isFree === true ? missed & ~guess.bits : missed;
}

/** Whether the revision in the response allows the operation to take effect in this store. */
function isDue(operation: EtcdOperation, { revision }: Store): boolean {
  if (!hasRevision(operation)) return true;
  const { op, value } = operation;
  return revisionBefore(op, value) <= revision + (createsRevision(op, value) === 'maybe' ? 1 : 0);
}

/** A long list counts as several steps, so that the budget bounds the time. */
function costOfStep({ value }: EtcdOperation): number {
  return 1 + ((value?.kvs?.length ?? 0) >>> 2);
}

function remainingOf({ next, open }: Position): string {
  return `${next} ${open.map(({ id }) => id).join()}`;
}
