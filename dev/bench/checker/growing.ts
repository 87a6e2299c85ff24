/**
 * Measures a history that grows for a long time: 50 clients put, get and compare-and-set on 100 keys of a
 * correct store. 1.5 % of the operations have an unknown result; of these, a third took effect at once, a
 * third later, a third never. The history is checked while it grows.
 */
import { casRegister, HistoryCheck } from '../../../properties/index.ts';
import type { CasRegisterOp } from '../../../properties/index.ts';
import { draws } from './draws.ts';

const clients = 50;
const keys = 100;
const unknownPerMille = 15;
/** Mean number of steps until a late effect. */
const latenessSteps = 50;

/** An open operation. */
interface Pending {
  readonly id: number;
  readonly key: number;
  readonly op: CasRegisterOp;
  answer: unknown;
  isDone: boolean;
}

export interface GrowingFigures {
  readonly verdict: string;
  readonly states: number;
  readonly seconds: number;
  /** The largest resident memory of this process. */
  readonly residentMb: number;
}

export interface GrowingHistory {
  /** Number of distinct written values; 0: all are distinct. */
  readonly values: number;
  /** Number of operations that end. */
  readonly operations: number;
}

export function measure({ values, operations }: GrowingHistory): GrowingFigures {
  const below = draws();
  const stands = new Array<unknown>(keys).fill(null);
  let fresh = 0;
  const value = (): number => (values === 0 ? (fresh += 1) : below(values));
  const takeEffect = (one: Pending): void => {
    const { op, key } = one;
    one.isDone = true;
    if (op.f === 'read') one.answer = stands[key];
    else if (op.f === 'write') {
      stands[key] = op.value;
      one.answer = null;
    } else {
      one.answer = stands[key] === op.from;
      if (one.answer === true) stands[key] = op.to;
    }
  };
  const drawOp = (key: number): CasRegisterOp => {
    const kind = below(3);
    if (kind === 0) return { f: 'read', key };
    if (kind === 1) return { f: 'write', key, value: value() };
    // The current value, or a guess that is mostly wrong.
    const from = values === 0 || below(2) === 0 ? stands[key] : below(values);
    return { f: 'cas', key, from, to: value() };
  };
  const check = new HistoryCheck(casRegister);
  const running = new Array<Pending | null>(clients).fill(null);
  const late: Pending[] = [];
  let ids = 0;
  let ended = 0;
  const startedAt = performance.now();
  while (ended < operations) {
    const client = below(clients);
    const one = running[client]!;
    if (one === null) {
      const key = below(keys);
      const pending = { id: ids++, key, op: drawOp(key), answer: undefined, isDone: false };
      running[client] = pending;
      check.invoke(pending.id, pending.op, client);
    } else if (!one.isDone && below(1000) < unknownPerMille) {
      const fate = below(3);
      if (fate === 0) takeEffect(one);
      if (fate === 1) late.push(one);
      check.complete(one.id, 'info');
      running[client] = null;
      ended += 1;
    } else if (!one.isDone) takeEffect(one);
    else {
      check.complete(one.id, 'ok', one.answer);
      running[client] = null;
      ended += 1;
    }
    if (late.length > 0 && below(latenessSteps) === 0) takeEffect(late.shift()!);
  }
  const { verdict, states } = check.end();
  const seconds = (performance.now() - startedAt) / 1e3;
  return { verdict, states, seconds, residentMb: process.resourceUsage().maxRSS / 1024 };
}
