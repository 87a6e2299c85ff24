/**
 * The limits that an operator can change, at each index of the log. They follow from what was asked for, not
 * from what a replica holds, so a replica that loses a change in a snapshot is noticed.
 */
import type { ObservationOf } from '../../core/observe.ts';
import { side } from '../finding.ts';
import type { WatchContext } from '../property.ts';
import { decisionOf, type Answer, type Limit } from './limits-answers.ts';
import { isAllowed, type RequestedAmount } from './limits-asked.ts';

const changeable = {
  keys: { initial: 10_000, from: 1, to: 1_000_000 },
  valueBytes: { initial: 131_072, from: 1_024, to: 524_288 },
  sessions: { initial: 1_024, from: 16, to: 4_000 },
  locksHeld: { initial: 256, from: 1, to: 100_000 },
  lockQueue: { initial: 64, from: 1, to: 4_000 },
  barriers: { initial: 64, from: 1, to: 10_000 },
} as const;

type Name = keyof typeof changeable;
const names = Object.keys(changeable) as Name[];

/** The limit that holds for the entry at an index. */
export type LimitAt = (index: number) => number;

export class LimitsInForce implements Limit {
  readonly codes = [];
  readonly #context: WatchContext;
  readonly #changes: ObservationOf<'limitsSet'>[] = [];

  constructor(context: WatchContext) {
    this.#context = context;
  }

  #boundsOf(name: Name): { readonly initial: number; readonly from: number; readonly to: number } {
    const { initial, from, to } = changeable[name];
    const shrunk = this.#context.timings?.limits ?? {};
    if (name !== 'valueBytes') return { initial: shrunk[name] ?? initial, from, to };
    const most = shrunk.valueBytesMax ?? to;
    return { initial: Math.min(initial, most), from, to: most };
  }

  /** Call this in the order of the log. */
  changed(o: ObservationOf<'limitsSet'>): void {
    this.#changes.push(o);
  }

  of(name: Name): LimitAt {
    return (index) =>
      this.#changes.findLast((o) => o.index <= index && o.asked[name] !== undefined)?.asked[name] ??
      this.#boundsOf(name).initial;
  }

  /** The response to a change tells all limits, also those that it left alone. */
  accepted(answer: Answer): void {
    const { op, value, o } = answer;
    if (op['f'] !== 'setLimits') return;
    const expectedOf = (name: Name): number => Number(op[name] ?? this.of(name)(o.place));
    const name = names.find((one) => value[one] !== expectedOf(one));
    if (name === undefined) return;
    const { place, about, proof } = decisionOf(answer);
    const told = String(value[name]);
    this.#context.fail({
      rule: 'wrong-limit',
      message: `The group told ${told} as its limit "${name}" at index ${place}, but that limit was ${expectedOf(name)}.`,
      about: { entry: place, ...about },
      expected: side(String(expectedOf(name)), 'A limit stays until a request changes it.'),
      observed: side(told, `The response to entry ${place} says so.`, place),
      evidence: [proof],
    });
  }

  /** Of the limits that a request wants to set: one that is out of its range, or else the first. */
  wished({ op }: Answer): RequestedAmount | null {
    if (op['f'] !== 'setLimits') return null;
    const wished = names.flatMap((name) => {
      const amount = op[name];
      const { from, to } = this.#boundsOf(name);
      return typeof amount === 'number' ? [{ amount, from, to, clause: `its ${name} is ${amount}` }] : [];
    });
    return wished.find((one) => !isAllowed(one)) ?? wished[0] ?? null;
  }
}
