/** The calls of a user's state machine, and what they have done, in the user's words. */
import { ellipsized } from './cut-apart.ts';

/** Arguments, results and values are JSON, which is cut at this length. */
const jsonMax = 160;
const writesMax = 6;

/** `transfer({"from":"a","to":"b"})` */
export function callWords({
  name,
  args = '',
}: {
  readonly name: string;
  readonly args?: string | undefined;
}): string {
  return `${name}(${ellipsized(args, jsonMax)})`;
}

export function atPlace(place: string | undefined): string {
  return place === undefined ? '' : ` at ${place}`;
}

interface Outcome {
  readonly result?: string;
  readonly threw?: string;
  readonly writes: readonly { readonly key: string; readonly value?: string }[];
}

/** The rest of a sentence about a call: `set a = 90, set b = 110, returned 90`. */
export function outcomeWords({ result, threw, writes }: Outcome): string {
  if (threw !== undefined) return `threw ${ellipsized(threw, jsonMax)}`;
  const shown = writes
    .slice(0, writesMax)
    .map(({ key, value }) =>
      value === undefined ? `deleted ${key}` : `set ${key} = ${ellipsized(value, jsonMax)}`,
    );
  const more = writes.length > writesMax ? [`changed ${writes.length - writesMax} more keys`] : [];
  const returned = result === undefined ? [] : [`returned ${ellipsized(result, jsonMax)}`];
  return [...(writes.length === 0 ? ['changed nothing'] : shown), ...more, ...returned].join(', ');
}
