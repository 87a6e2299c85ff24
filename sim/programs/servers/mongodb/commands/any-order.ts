/** The order of ties and groups, which the real server does not promise. */
import { createHash } from 'node:crypto';
import type { Context } from '../language/index.ts';
import { numberOf } from '../values/numbers.ts';
import type { Value } from '../values/value.ts';
import { isArray, isDoc } from '../values/value.ts';
import type { Request } from './request.ts';

/**
 * The same query on the same data gets the same order in one run, so trials can be compared. Another page
 * gets another order, because the real server sorts only as many documents as the page needs.
 */
export function anyOrderOf({ fields, server }: Request): Context['inAnyOrder'] {
  return (items) => {
    const shuffled = [...items];
    if (shuffled.length < 2) return shuffled;
    const seed = `${server.orderSeed} ${pagingIn(fields.all).join()}`;
    const draws = createHash('shake128', { outputLength: 4 * shuffled.length })
      .update(seed)
      .digest();
    for (let i = shuffled.length - 1; i > 0; i -= 1) {
      const other = draws.readUInt32LE(4 * i) % (i + 1);
      [shuffled[i], shuffled[other]] = [shuffled[other]!, shuffled[i]!];
    }
    return shuffled;
  };
}

function pagingIn(value: Value): number[] {
  if (isArray(value)) return value.flatMap(pagingIn);
  if (!isDoc(value)) return [];
  return [...value].flatMap(([name, inner]) =>
    /^\$?(skip|limit)$/.test(name) ? (numberOf(inner) ?? []) : pagingIn(inner),
  );
}
