import type { Operation } from '../history.ts';
import type { Relation } from './brute-force.test-support.ts';
import type { Model } from './model.ts';
import type { Techniques } from './search/techniques.ts';
import { Draws } from './random-history.test-support.ts';

/** A register whose operations have `reaches`. */
export type Op =
  | { readonly f: 'read'; readonly key?: number }
  | { readonly f: 'write'; readonly key?: number; readonly value: number }
  | { readonly f: 'cas'; readonly key?: number; readonly from: number; readonly to: number };

export const cell: Model<number, Op, unknown> = {
  name: 'cell',
  init: () => 0,
  key: (op) => op.key ?? 0,
  step(state, op, value) {
    if (op.f === 'read') return value === undefined || value === state ? state : null;
    if (op.f === 'write') return op.value;
    if (value === false) return state === op.from ? null : state;
    return state === op.from ? op.to : null;
  },
  readOnly: (op, value) => op.f === 'read' || (op.f === 'cas' && value === false),
  reaches: {
    from: (op, value) =>
      op.f === 'read' ? (value as number) : op.f === 'cas' && value !== false ? op.from : undefined,
    to: (op) => (op.f === 'write' ? op.value : op.f === 'cas' ? op.to : undefined),
  },
};

/** The same register, written independently. */
export const relation: Relation<number> = {
  init: 0,
  next(state, o, value) {
    const op = o as { f: string; value: number; from: number; to: number };
    const [next, answer] =
      op.f === 'read'
        ? [state, state]
        : op.f === 'write'
          ? [op.value, null]
          : op.from === state
            ? [op.to, true]
            : [state, false];
    return value === undefined || value === answer ? [next] : [];
  },
};

/** A history of a correct register. `wrongPercent` of the histories have one changed answer. */
export function draw(seed: number, wrongPercent: number, operations: number, keys = 1): Operation[] {
  const draws = new Draws(seed);
  const values = 1 + draws.below(4);
  const infoPercent = draws.chance(50) ? 30 : 0;
  const processes = 4 + draws.below(3);
  const stands = new Array<number>(keys).fill(0);
  const history: { -readonly [K in keyof Operation]: Operation[K] }[] = [];
  const running: { of: number; answer: unknown; isDone: boolean }[] = [];
  const late: number[] = [];
  let clock = 0;
  const takeEffect = (of: number): unknown => {
    const op = history[of]!.op as Op;
    const [next] = relation.next(stands[op.key!]!, op, undefined);
    const answer = op.f === 'read' ? next : op.f === 'write' ? null : op.from === stands[op.key!];
    stands[op.key!] = next!;
    return answer;
  };
  const value = (): number => draws.below(values);
  while (history.length < operations || running.length > 0) {
    if (running.length < processes && history.length < operations && draws.chance(45)) {
      const key = draws.below(keys);
      const op: Op = draws.chance(40)
        ? { f: 'read', key }
        : draws.chance(50)
          ? { f: 'write', key, value: value() }
          : { f: 'cas', key, from: value(), to: value() };
      const id = history.length;
      running.push({ of: id, answer: undefined, isDone: false });
      history.push({
        id,
        process: id,
        op,
        invokedAt: ++clock,
        completedAt: Infinity,
        outcome: 'info',
        value: undefined,
        place: 0,
      });
      continue;
    }
    const one = running[draws.below(Math.max(1, running.length))];
    if (one === undefined) continue;
    if (!one.isDone && draws.chance(infoPercent)) {
      running.splice(running.indexOf(one), 1);
      const fate = draws.below(3);
      if (fate === 0) late.push(one.of);
      if (fate === 1) takeEffect(one.of);
    } else if (!one.isDone) {
      one.answer = takeEffect(one.of);
      one.isDone = true;
    } else {
      running.splice(running.indexOf(one), 1);
      Object.assign(history[one.of]!, { outcome: 'ok', completedAt: ++clock, value: one.answer });
    }
    if (late.length > 0 && draws.chance(30)) takeEffect(late.shift()!);
  }
  const events = history.filter((o) => o.outcome === 'ok' && (o.op as Op).f !== 'write');
  if (events.length > 0 && draws.chance(wrongPercent)) {
    const victim = events[draws.below(events.length)]!;
    victim.value = typeof victim.value === 'boolean' ? !victim.value : value();
  }
  return history;
}

export const withoutOne: readonly Partial<Techniques>[] = [
  {},
  { absorption: false },
  { symmetry: false },
  { goals: false },
  { hiding: false },
  { aim: false },
  { hiding: false, aim: false },
  { dominance: false },
];
