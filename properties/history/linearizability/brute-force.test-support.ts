/**
 * A slow but obviously correct checker. It tries every order that real time allows, every choice of
 * operations of unknown result, and every possible version of a write. It remembers only dead ends, and
 * shares no code with the checker that it tests.
 */
import type { Operation } from '../history.ts';

/** A sequential object as a relation: all possible next states, given what is known of the result. */
export interface Relation<S> {
  readonly init: S;
  /** `value` is `undefined` for an unknown result. */
  next(state: S, op: unknown, value: unknown): readonly S[];
}

/** Whether some order of the operations explains the history. */
export function isLinearizableByBruteForce<S>(
  relation: Relation<S>,
  operations: readonly Operation[],
): boolean {
  const relevant = operations.filter((o) => o.outcome !== 'fail');
  const hopeless = new Set<string>();
  const explains = (state: S, rest: readonly Operation[]): boolean => {
    if (rest.every((o) => o.outcome === 'info')) return true;
    // For the last operation, trying again is cheaper than remembering.
    const situation = rest.length > 1 ? JSON.stringify([state, rest.map((o) => o.id)]) : '';
    if (hopeless.has(situation)) return false;
    const firstReturn = Math.min(...rest.map((o) => o.completedAt));
    const found = rest.some((o) => {
      if (firstReturn < o.invokedAt) return false;
      const others = rest.filter((other) => other !== o);
      const value = o.outcome === 'ok' ? o.value : undefined;
      return relation.next(state, o.op, value).some((next) => explains(next, others));
    });
    if (!found && rest.length > 1) hopeless.add(situation);
    return found;
  };
  return explains(relation.init, relevant);
}

/** A register with concrete versions. `last` is the greatest version so far. */
export interface ConcreteRegister {
  readonly content: { readonly value: number; readonly version: number } | null;
  readonly last: number;
}

interface Op {
  readonly f: string;
  readonly value?: number;
  readonly version?: number;
}

/** The register with versions 1 … `versionMax`, which must be enough for the history. */
export function concreteRegister(versionMax: number): Relation<ConcreteRegister> {
  return {
    init: { content: null, last: 0 },
    next(state, o, value) {
      const op = o as Op;
      const version = state.content?.version ?? 0;
      const outcomes: { answer: unknown; next: ConcreteRegister }[] = [];
      const unchanged = (answer: unknown): void => {
        outcomes.push({ answer, next: state });
      };
      const write = (answer: (version: number) => unknown): void => {
        for (let v = state.last + 1; v <= versionMax; v += 1) {
          outcomes.push({ answer: answer(v), next: { content: { value: op.value!, version: v }, last: v } });
        }
      };
      if (op.f === 'get') unchanged({ value: state.content?.value ?? null, version });
      if (op.f === 'put') write((v) => ({ version: v }));
      if (op.f === 'delete') {
        outcomes.push({
          answer: { existed: state.content !== null },
          next: { content: null, last: state.last },
        });
      }
      if (op.f === 'cas' && op.version === version) write((v) => ({ done: true, version: v }));
      if (op.f === 'cas' && op.version !== version) {
        unchanged({ done: false, value: state.content?.value ?? null, version });
      }
      const text = JSON.stringify(value);
      return outcomes
        .filter((x) => value === undefined || JSON.stringify(x.answer) === text)
        .map((x) => x.next);
    },
  };
}
