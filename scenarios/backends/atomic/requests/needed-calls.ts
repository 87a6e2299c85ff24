/**
 * Guesses which earlier calls a call depends on, from the values and the data that they share. A wrong guess
 * does no harm: the run without the others must still show the finding, or the whole run is used.
 */
import { rollup } from 'd3-array';
import { common, shownArea } from '../../../../properties/backends/atomic/areas.ts';
import { areasIn, type Step } from '../../../../properties/backends/atomic/steps.ts';
import { mayBeLog } from '../../../../properties/programs/requests/name-hints.ts';

export interface TracedCall {
  /** The text of its requests. */
  readonly sent: string;
  /** The ids and names that first came in its responses. */
  readonly gave: readonly string[];
  /** The calls whose responses its plan names. */
  readonly references: readonly number[];
  readonly steps: readonly Step[];
}

/** Counters give such numbers. They stay the same only if all earlier rows of their table are there. */
const SHORT_NUMBER = /^-?\d{1,9}$/;

/** @returns places among `earlier` */
export function neededCalls(earlier: readonly TracedCall[], last: TracedCall): ReadonlySet<number> {
  const calls = [...earlier, last].map((call) => {
    const told = new Set([...tokensIn(call.sent), ...call.gave]);
    const used = new Set([...told, ...call.steps.flatMap(valuesOf)]);
    return {
      ...call,
      told,
      used,
      commits: areasIn(call.steps, 'commits').filter((area) => !mayBeLog(shownArea(area))),
    };
  });
  const users = rollup(
    calls.flatMap(({ used }) => [...used]),
    ({ length }) => length,
    (word) => word,
  );
  const usersOf = (word: string): number => users.get(word) ?? 0;
  /** The value that says best which rows a step means. Undefined: it may mean any. */
  const keyOf = (step: Step): string | undefined =>
    valuesOf(step)
      .filter((word) => !SHORT_NUMBER.test(word) && calls.some(({ told }) => told.has(word)))
      .sort((a, b) => usersOf(a) - usersOf(b))[0];
  const needed = new Set([earlier.length]);
  for (const [place, call] of [...calls.entries()].reverse()) {
    if (!needed.has(place)) continue;
    // The count of all rows may decide the last call. For those that prepare it, their own rows are enough.
    const uses = call.steps
      .map((step) => ({ areas: step.reads, key: keyOf(step) }))
      .filter(
        ({ key }) => place === earlier.length || (key !== undefined && 2 * usersOf(key) <= calls.length),
      );
    // An insert needs the rows that it refers to, although it names only its own table.
    const written = call.steps
      .filter(({ writes }) => writes.some((area) => !mayBeLog(shownArea(area))))
      .flatMap(valuesOf);
    const makers = written.map((word) =>
      calls.findIndex(({ told }) => told.has(word) && !SHORT_NUMBER.test(word)),
    );
    for (const [before, other] of calls.slice(0, place).entries()) {
      const gives = call.references.includes(before) || other.gave.some((word) => call.told.has(word));
      const prepares = uses.some(
        ({ areas, key }) =>
          common(other.commits, areas).length > 0 && (key === undefined || other.used.has(key)),
      );
      if (gives || prepares || (makers.includes(before) && other.commits.length > 0)) needed.add(before);
    }
  }
  needed.delete(earlier.length);
  return needed;
}

function valuesOf({ values, keys, facts }: Step): readonly string[] {
  const conditions = facts.touches?.flatMap(({ where }) => Object.values(where)) ?? [];
  return tokensIn([...(keys.length > 0 ? keys.map(({ key }) => key) : values), ...conditions].join(' '));
}

export function tokensIn(text: string): readonly string[] {
  return text.match(/[\w-]+/g) ?? [];
}
