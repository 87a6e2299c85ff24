/**
 * Finds the write that each answer shows (the *reads-from* relation). Checks without real time start from it.
 * The relation is used only where it is certain: only one write can have left the value or the version in the
 * answer.
 */
import { addAt } from '../../map-entries.ts';
import { forPeople } from '../linearizability/explain/for-people.ts';
import type { Operation } from '../history.ts';
import { componentsOf } from '../linearizability/search/components.ts';
import { comparableJson } from '../linearizability/models/json-value.ts';
import type { AnyModel } from '../linearizability/model.ts';
import type { HindsightRules } from '../linearizability/search-hints.ts';

/** A value that an answer may show: of a write, or the initial one. */
export interface Version {
  /** `null`: the initial value, or a version that several writes may have left. */
  readonly operation: Operation | null;
  readonly initial: boolean;
  /** The index of its object. */
  readonly object: number;
  /** The value as answers show it; `undefined` for the initial one. */
  readonly value: unknown;
  /** The version's rank among the versions of the object, if known. */
  rank: number | undefined;
}

/**
 * An operation that wrote, or showed the value of another write, or both, as a successful comparison does.
 */
export interface Access {
  readonly operation: Operation;
  readonly object: number;
  /** Indexes of versions; −1: none, or uncertain. */
  readonly wrote: number;
  readonly read: number;
}

/** An answer whose write is uncertain, and why. */
export interface Doubt {
  /** No operation wrote the value, so no order explains it. Otherwise several may have. */
  readonly unwritten: boolean;
  readonly operations: readonly Operation[];
  readonly message: string;
}

/** The writes of a history, and what showed them. */
export interface ReadsFrom {
  /** The key of each object; `null` if the model has no keys. */
  readonly objects: readonly (string | number | null)[];
  readonly versions: readonly Version[];
  /** In order of invocation. */
  readonly accesses: readonly Access[];
  readonly doubts: readonly Doubt[];
  /**
   * The number of answers that do not show a write: failed comparisons, and absent values where there are
   * deletes.
   */
  readonly unchecked: number;
}

/**
 * The greatest number of model steps for finding out whether a written state allows an answer. Beyond it, the
 * answer counts as uncertain.
 */
const triesMax = 2_000_000;
/** A conditional write is first tried on this many of the last states, then on all. */
const lastStates = 8;

/**
 * Finds the write that each answer shows.
 *
 * The model needs `hindsight` rules. An operation that `leaves` a value must replace the previous one, and
 * the possible answers must depend only on the current value, as in a register. An answer that shows no
 * written value shows the initial state if it fits that state, and if no write or other operation (a delete,
 * for example) can have led to it.
 *
 * @param operations prepared (see `Model.prepare`)
 */
export function readsFrom(
  model: AnyModel,
  rules: HindsightRules<unknown, unknown>,
  operations: readonly Operation[],
): ReadsFrom {
  const objects: (string | number | null)[] = [];
  const versions: Version[] = [];
  const accesses: Access[] = [];
  const doubts: Doubt[] = [];
  for (const component of componentsOf(model, operations)) {
    const accessOf = accessesOf(model, rules, component.operations, objects.length, versions, doubts);
    objects.push(component.key);
    for (const operation of component.operations) accesses.push(accessOf(operation));
  }
  accesses.sort((a, b) => a.operation.invokedAt - b.operation.invokedAt || a.operation.id - b.operation.id);
  const silent = accesses.filter(
    ({ operation: o, read }) => read < 0 && o.outcome === 'ok' && model.readOnly?.(o.op, o.value) === true,
  ).length;
  return {
    objects,
    versions,
    accesses: accesses.filter((a) => a.wrote >= 0 || a.read >= 0),
    doubts,
    unchecked: silent - doubts.length,
  };
}

/**
 * Reads one object: its writes by value and by version, and what its answers show.
 *
 * @param versions those of the object are added
 * @param doubts those of the object are added
 * @returns the values that an operation wrote and showed
 */
function accessesOf(
  model: AnyModel,
  rules: HindsightRules<unknown, unknown>,
  operations: readonly Operation[],
  object: number,
  versions: Version[],
  doubts: Doubt[],
): (operation: Operation) => Access {
  const initial = versions.length;
  const versionOf = new Map<Operation, number>();
  const byValue = new Map<string, number[]>();
  const byRank = new Map<number, number>();
  const showsInitial = new Map<string, boolean>();
  let tries = 0;

  function isReadOnly({ op, value }: Operation): boolean {
    return model.readOnly?.(op, value) === true;
  }

  function addWrite(operation: Operation, value: unknown): void {
    const rank = operation.outcome === 'ok' ? model.rank?.(operation.op, operation.value) : undefined;
    const version = versions.length;
    versions.push({ operation, initial: false, object, value, rank });
    versionOf.set(operation, version);
    addAt(byValue, comparableJson(value), version);
    if (rank !== undefined) byRank.set(rank, version);
  }

  function readBy(operation: Operation): number {
    const value = rules.shows(operation.op, operation.value);
    if (value === undefined) return isInitial(operation) ? initial : -1;
    const candidates = byValue.get(comparableJson(value)) ?? [];
    // The version in the answer of a write is its own.
    const rank = isReadOnly(operation) ? model.rank?.(operation.op, operation.value) : undefined;
    if (rank !== undefined) return versionAt(rank, value, candidates, operation);
    if (candidates.length === 1) return candidates[0]!;
    if (candidates.length === 0) return isInitial(operation) ? initial : unwritten(operation, value);
    const writers = candidates.map((v) => versions[v]!.operation!);
    doubts.push({
      unwritten: false,
      operations: [writers[0]!, writers[1]!, operation],
      message: `#${writers[0]!.id} and #${writers[1]!.id} both write ${named(value)}, which #${operation.id} shows, so it is unclear which of them it read.`,
    });
    return -1;
  }

  /** The version with this rank. If no write has it, the only write of unknown result that can have it. */
  function versionAt(
    rank: number,
    value: unknown,
    candidates: readonly number[],
    operation: Operation,
  ): number {
    const reported = byRank.get(rank);
    if (reported !== undefined) {
      return comparableJson(versions[reported]!.value) === comparableJson(value)
        ? reported
        : unwritten(operation, value);
    }
    const unreported = candidates.filter((v) => versions[v]!.rank === undefined);
    if (unreported.length === 0) return unwritten(operation, value);
    let version = unreported[0]!;
    if (unreported.length > 1) {
      version = versions.length;
      versions.push({ operation: null, initial: false, object, value, rank });
    } else versions[version]!.rank = rank;
    byRank.set(rank, version);
    return version;
  }

  function unwritten(operation: Operation, value: unknown): number {
    doubts.push({
      unwritten: true,
      operations: [operation],
      message: `#${operation.id} shows ${named(value)}, which no operation wrote.`,
    });
    return -1;
  }

  function named(value: unknown): string {
    return forPeople(comparableJson(value));
  }

  /**
   * Whether an answer that shows no written value must come before the first write. For a comparison with the
   * initial state, which also writes, this is decided only if there are no versions: otherwise the least
   * version alone may order the writes.
   */
  function isInitial(operation: Operation): boolean {
    if (written === null) return false;
    if (!isReadOnly(operation) && model.rank !== undefined) return false;
    const { op, value } = operation;
    return showsInitial.getOrInsertComputed(comparableJson([op, value]), () => {
      const fits = (state: unknown): boolean => model.step(state, op, value) !== null;
      tries += written.length;
      return tries <= triesMax && fits(model.init()) && !written.some(fits);
    });
  }

  /**
   * The state after each write, starting from the initial state or the state after another write; `null` if
   * one cannot be reached.
   */
  function statesAfter(all: readonly Operation[]): unknown[] | null {
    const states: unknown[] = [model.init()];
    const leftBy = new Map<string, unknown>();
    let rest = all;
    while (rest.length > 0) {
      const waiting = rest.filter((operation) => {
        const next = stateAfter(operation, states, leftBy);
        if (next === null) return true;
        states.push(next);
        leftBy.set(comparableJson(rules.leaves(operation.op)), next);
        return false;
      });
      if (waiting.length === rest.length || tries > triesMax) return null;
      rest = waiting;
    }
    return states.slice(1);
  }

  function stateAfter(
    { op, value }: Operation,
    states: readonly unknown[],
    leftBy: ReadonlyMap<string, unknown>,
  ): unknown {
    const from = value === undefined ? undefined : rules.shows(op, value);
    const likely = from === undefined ? states.slice(-lastStates) : [leftBy.get(comparableJson(from))];
    for (const some of [[states[0]], likely, states]) {
      for (const state of some) {
        tries += 1;
        if (tries > triesMax) return null;
        const next = state === undefined ? null : model.step(state, op, value);
        if (next !== null) return next;
      }
    }
    return null;
  }

  versions.push({ operation: null, initial: true, object, value: undefined, rank: undefined });
  const changes = operations.filter((o) => !isReadOnly(o));
  const writes = changes.filter((o) => rules.leaves(o.op) !== undefined);
  for (const o of writes) addWrite(o, rules.leaves(o.op));
  /** The states after each write; `null` if they cannot be determined. */
  const written = writes.length < changes.length ? null : statesAfter(writes);
  return (operation) => {
    const wrote = versionOf.get(operation) ?? -1;
    return { operation, object, wrote, read: operation.outcome === 'ok' ? readBy(operation) : -1 };
  };
}
