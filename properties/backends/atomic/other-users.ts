/** The rule for two users on one replica: neither may get the data or the rights of the other. */
import { common } from './areas.ts';
import { opened, valuesIn } from './items.ts';
import type { Outcome, Side } from './outcome.ts';
import type { Step } from './steps.ts';
import { tokensOf } from './tokens.ts';

export interface UserFacts {
  /** By side: the values of its request. */
  readonly sent: readonly (readonly string[])[];
  /** By side: values that the baseline run has given to its user. */
  readonly known: readonly (readonly string[])[];
  /** Values that the baseline run has given only to others than the user of A. */
  readonly foreign?: readonly string[] | undefined;
}

export interface Leak {
  /** The one that has got too much. */
  readonly side: Side;
  /** Empty: both orders refuse its request. */
  readonly values: readonly string[];
}

const DENIED = /^(40[134]|gRPC (5|7|16))$/;
/** A state, or a small count. A request that writes may show such a value to others for a moment. */
const PLAIN = /^([\p{L}_ -]+|\d\d?)$/u;

export function isDenied({ responses }: Outcome, side: Side): boolean {
  return DENIED.test(responses[side]?.status ?? '');
}

/** The values of a JSON text, and the words in them. Times and new ids are nobody's. */
export function valuesOfBody(body: string): readonly string[] {
  const isJson = typeof opened(body) === 'object';
  return valuesIn(body).flatMap((value) => {
    const tokens = tokensOf(value).filter(({ type }) => type !== 'gap');
    const words = tokens.flatMap(({ type, text }) => (type === 'word' ? [text] : []));
    const isWhole = words.length === tokens.length && words.length > 0 && (isJson || !value.includes('\n'));
    return [...(isWhole ? [value] : []), ...words];
  });
}

/** @param orders A then B, and B then A */
export function leakIn(
  together: Outcome,
  orders: readonly Outcome[],
  { sent, known, foreign = [] }: UserFacts,
): Leak | null {
  const gotIn = (outcome: Outcome, side: Side): readonly string[] =>
    valuesOfBody(outcome.responses[side]?.body ?? '');
  for (const side of [0, 1]) {
    if (together.responses[side]?.result !== 'succeeded') continue;
    if (orders.every((order) => isDenied(order, side))) return { side, values: [] };
    const other = 1 - side;
    const [first = [], ...more] = orders.map((order) => gotIn(order, other));
    // Each run has other random values. So one that both orders give is stored.
    const theirs = new Set([
      ...first.filter((value) => more.every((got) => got.includes(value))),
      ...(sent[other] ?? []),
      ...(side === 0 ? foreign : []),
    ]);
    const own = new Set([
      ...orders.flatMap((order) => gotIn(order, side)),
      ...(sent[side] ?? []),
      ...(known[side] ?? []),
    ]);
    // The other request may store a value for a moment, such as the holder of a lock.
    const shown = together.steps
      .filter(({ owner }) => owner === other)
      .filter((write) =>
        together.steps.some(
          ({ owner, reads, answeredUs }) =>
            owner === side && answeredUs >= write.answeredUs && common(reads, write.writes).length > 0,
        ),
      );
    const isShown = (value: string): boolean =>
      shown.some(({ text, values }) => [text, ...values].some((candidate) => candidate.includes(value)));
    const hasWrites = together.steps.some(({ owner, commits }) => owner !== 'stray' && commits.length > 0);
    const values = gotIn(together, side).filter(
      (value) =>
        theirs.has(value) &&
        !own.has(value) &&
        !isShown(value) &&
        !(hasWrites && PLAIN.test(value)) &&
        !/^\d$/.test(value),
    );
    if (values.length > 0) return { side, values: [...new Set(values)] };
  }
  return null;
}

/**
 * A write with a value that only the steps of the other request have in both orders. Its own request has not
 * read that value, so it has come through the memory of the program.
 */
export function foreignWriteIn(
  together: Outcome,
  orders: readonly Outcome[],
): (Leak & { readonly write: Step }) | null {
  const valuesOf = ({ text, values }: Step): readonly string[] =>
    [text, ...values].flatMap((sent) => sent.match(/[\w@.-]+/g) ?? []);
  const readBy = ({ rows, keys }: Step): readonly string[] =>
    [...rows.flatMap(valuesIn), ...keys.map(({ before }) => before ?? '')].flatMap(
      (sent) => sent.match(/[\w@.-]+/g) ?? [],
    );
  const stepsOf = ({ steps }: Outcome, side: Side): readonly Step[] =>
    steps.filter(({ owner }) => owner === side);
  const usedIn = (outcome: Outcome, side: Side): ReadonlySet<string> =>
    new Set(stepsOf(outcome, side).flatMap((step) => [...valuesOf(step), ...readBy(step)]));
  for (const side of [0, 1]) {
    const theirs = orders.map((order) => usedIn(order, 1 - side));
    const own = [
      ...orders.map((order) => usedIn(order, side)),
      new Set(stepsOf(together, side).flatMap(readBy)),
    ];
    const isUsual = ({ name }: Step): boolean =>
      orders.some((order) => stepsOf(order, side).some((step) => step.name === name));
    for (const write of stepsOf(together, side).filter(
      (step) => step.writes.length > 0 && step.hasResult && isUsual(step),
    )) {
      const values = valuesOf(write).filter(
        (value) => theirs.every((used) => used.has(value)) && !own.some((used) => used.has(value)),
      );
      if (values.length > 0) return { side, values, write };
    }
  }
  return null;
}
