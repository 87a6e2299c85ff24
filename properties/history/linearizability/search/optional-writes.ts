/** Chooses the operations of unknown result that a depth-first search tries next. */
import { countWhile } from '../../../../core/text/count-while.ts';
import { addAt } from '../../../map-entries.ts';
import type { Operation } from '../../history.ts';
import type { Hindsight } from './hindsight.ts';
import type { AnyModel } from '../model.ts';
import { distinctJson } from '../models/json-value.ts';
import type { Placement } from './placement.ts';

/** The positions of interchangeable operations, in order of invocation. They are placed in that order. */
type Group = readonly number[];

export class OptionalWrites {
  readonly #model: AnyModel;
  readonly #operations: readonly Operation[];
  readonly #placement: Placement;
  /** In the order of their first invocations. */
  readonly #groups: readonly Group[];
  /** The groups by the state that they leave; `null` unless the model knows that for all of them. */
  readonly #leadingTo: ReadonlyMap<string | number, readonly Group[]> | null;

  /**
   * @param positions of the operations of unknown result that may change the state, in order of invocation
   */
  constructor(model: AnyModel, hindsight: Hindsight, positions: readonly number[], placement: Placement) {
    const { operations } = hindsight;
    this.#model = model;
    this.#operations = operations;
    this.#placement = placement;
    this.#groups = [
      ...Map.groupBy(positions, (p) => distinctJson([hindsight.alike(p), operations[p]!.value])).values(),
    ];
    this.#leadingTo = byNextState(model, operations, this.#groups);
  }

  /** The next member of each group that may help, in the order in which the groups began. */
  candidates(): readonly number[] {
    const placement = this.#placement;
    const found: number[] = [];
    for (const group of this.#leadingToNeededStates() ?? this.#groups) {
      if (!placement.mayGoNext(group[0]!)) break;
      const p = this.#nextOf(group);
      if (p >= 0) found.push(p);
    }
    return found;
  }

  #nextOf(group: Group): number {
    const placement = this.#placement;
    const p = group[countWhile(group.length, (i) => placement.isPlaced(group[i]!))];
    return p !== undefined && placement.mayGoNext(p) ? p : -1;
  }

  /**
   * The groups that lead to a state which an open operation needs, directly or through one another. `null`:
   * the model does not say what each of them needs.
   */
  #leadingToNeededStates(): readonly Group[] | null {
    const { reaches } = this.#model;
    if (this.#leadingTo === null || reaches === undefined) return null;
    const needed = new Set<string | number>();
    for (let p = this.#placement.firstOpen(); p >= 0; p = this.#placement.openAfter(p)) {
      const { op, value } = this.#operations[p]!;
      const from = reaches.from(op, value);
      if (from !== undefined) needed.add(from);
      else if (this.#model.readOnly?.(op, value) === true || reaches.to(op, value) === undefined) return null;
    }
    const groups: Group[] = [];
    // The set grows during the loop.
    for (const state of needed) {
      for (const group of this.#leadingTo.get(state) ?? []) {
        if (this.#nextOf(group) < 0) continue;
        groups.push(group);
        const { op, value } = this.#operations[group[0]!]!;
        const from = reaches.from(op, value);
        if (from !== undefined) needed.add(from);
      }
    }
    return groups.sort((a, b) => this.#operations[a[0]!]!.invokedAt - this.#operations[b[0]!]!.invokedAt);
  }
}

function byNextState(
  { reaches }: AnyModel,
  operations: readonly Operation[],
  groups: readonly Group[],
): ReadonlyMap<string | number, readonly Group[]> | null {
  const leadingTo = new Map<string | number, Group[]>();
  for (const group of groups) {
    const { op, value } = operations[group[0]!]!;
    const to = reaches?.to(op, value);
    if (to === undefined) return null;
    addAt(leadingTo, to, group);
  }
  return leadingTo;
}
