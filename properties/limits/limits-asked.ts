/**
 * Limits on what a single request asks for: the length of a name, a time. The request itself says whether it
 * keeps them.
 */
import { side } from '../finding.ts';
import type { WatchContext } from '../property.ts';
import {
  decisionOf,
  refusedBelowLimit,
  type Answer,
  type Decision,
  type Fields,
  type Limit,
} from './limits-answers.ts';

/** The amount that a request asks for, and the range that is allowed. */
export interface RequestedAmount {
  readonly amount: number;
  readonly from: number;
  readonly to: number;
  /** As a clause, without the bounds: `its value has 12 bytes`. */
  readonly clause: string;
}

/** Checks a limit by the requests alone. */
export class AskedLimit implements Limit {
  readonly codes: readonly string[];
  private readonly context: WatchContext;
  private readonly asked: (answer: Answer) => RequestedAmount | null;

  /** @param asked what the request asks for; null: nothing that this limit is about */
  constructor(
    context: WatchContext,
    codes: readonly string[],
    asked: (answer: Answer) => RequestedAmount | null,
  ) {
    this.context = context;
    this.codes = codes;
    this.asked = asked;
  }

  refused(answer: Answer): void {
    this.check(this.asked(answer), decisionOf(answer));
  }

  accepted(answer: Answer): void {
    const asked = this.asked(answer);
    if (asked !== null && !isAllowed(asked)) this.check(asked, decisionOf(answer));
  }

  check(asked: RequestedAmount | null, decision: Decision): void {
    if (asked === null || isAllowed(asked) === (decision.code === null)) return;
    const bounds = boundsOf(asked);
    if (decision.code !== null) {
      refusedBelowLimit(this.context, decision, `${asked.clause}, and ${bounds} are allowed`, {});
      return;
    }
    const { place, about, proof } = decision;
    this.context.fail({
      rule: 'beyond-limit',
      message: `A request was carried out at index ${place} although ${asked.clause}, and ${bounds} are allowed.`,
      about: { entry: place, ...about },
      expected: side('refused', `Only ${bounds} are allowed.`),
      observed: side('carried out', `Entry ${place} carried it out.`, place),
      evidence: [proof],
    });
  }
}

export function isAllowed({ amount, from, to }: RequestedAmount): boolean {
  return amount >= from && amount <= to;
}

function boundsOf({ from, to }: RequestedAmount): string {
  return from <= 0 ? `up to ${to}` : `${from} to ${to}`;
}

const encoder = new TextEncoder();

/** The longest of these texts in UTF-8; null if there is none. */
export function longest(
  op: Fields,
  fields: readonly string[],
  what: string,
  to: number,
): RequestedAmount | null {
  let amount = -1;
  for (const field of fields) {
    const text = op[field];
    if (typeof text !== 'string') continue;
    // A UTF-16 unit takes at most three bytes, so only long texts need counting.
    amount = Math.max(amount, text.length * 3 <= to ? text.length : encoder.encode(text).length);
  }
  return amount < 0 ? null : { amount, from: 0, to, clause: `its ${what} has ${amount} bytes` };
}

/** A time that an operation of this kind asks for; null if it names none. */
export function time(op: Fields, f: string, field: string, from: number, to: number): RequestedAmount | null {
  const amount = op[field];
  return op['f'] === f && typeof amount === 'number'
    ? { amount, from, to, clause: `its ${field} is ${amount}` }
    : null;
}
