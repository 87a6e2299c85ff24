/** The checkers of limits share the answer that they check, and the way in which they report it. */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { evidence, side, type About, type Evidence } from '../finding.ts';
import type { WatchContext } from '../property.ts';

export interface Fields {
  readonly [field: string]: unknown;
}

/** An answer to a client, with its request. */
export interface Answer {
  readonly o: ObservationOf<'completed'>;
  readonly e: Envelope;
  /** The fields of the operation; none if it is unknown. */
  readonly op: Fields;
  /** The fields of the answer. */
  readonly value: Fields;
  /** How many requests of its session had ended when this one was invoked. */
  readonly endedBefore: number;
}

/** Checks one limit. */
export interface Limit {
  /** The errors by which the machine refuses a request for this limit. */
  readonly codes: readonly string[];
  /** A request was refused with one of these. */
  refused?(answer: Answer): void;
  /** A request was carried out. */
  accepted?(answer: Answer): void;
}

/** When and where a client got an answer. */
export type Place = Pick<Envelope, 'at' | 'node'>;

/** The machine's decision about a request, and the witness of it. */
export interface Decision {
  /** The error by which the request was refused; null: it was carried out. */
  readonly code: string | null;
  /** Log index; 0: unknown. */
  readonly place: number;
  readonly about: About;
  readonly proof: Evidence;
}

export function decisionOf({ o, e, value }: Pick<Answer, 'o' | 'value'> & { readonly e: Place }): Decision {
  const { place, id: operation } = o;
  const code = typeof value['error'] === 'string' ? value['error'] : null;
  const text = code === null ? 'was told that its request had been carried out' : `was refused with ${code}`;
  return { code, place, about: { operation }, proof: { ...evidence(o, e, text), operation } };
}

/**
 * Reports a refusal for a limit that was not reached.
 * @param truth how much there was, and how much is allowed, as a clause
 */
export function refusedBelowLimit(
  context: WatchContext,
  { code, place, about, proof }: Decision,
  truth: string,
  more: About,
): void {
  const known = place > 0;
  context.fail({
    rule: 'refused-below-limit',
    message: `A request${known ? ` at index ${place}` : ''} was refused with ${code}, but ${truth}.`,
    about: { ...more, ...(known && { entry: place }), ...about },
    expected: side('not refused', `${truth.charAt(0).toUpperCase()}${truth.slice(1)}.`),
    observed: known
      ? side(String(code), `The request of entry ${place} was refused with that.`, place)
      : side(String(code), 'The request was refused with that.'),
    evidence: [proof],
  });
}
