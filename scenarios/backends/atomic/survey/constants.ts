/** Finds the constants that a program itself puts into its queries, as in `kind = 'welcome'`. */
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import { looksRandom } from '../../../engine/secrets/signs.ts';
import { USER, type Fields } from '../requests/fields.ts';
import { claimsOf } from '../requests/users.ts';

/** A request of the walk, with its own steps. */
interface Sent {
  readonly fields: Fields;
  readonly steps: readonly Step[];
}

/** A long number, an address, or a text with the simulated year may be the same in a whole walk, and vary. */
const MAY_VARY = /^$|^[\d.-]{3}|@|2023/;
/** A text of SQL, a value of JSON, or a small number. */
const LITERAL = /'([^']*)'|[:[,]"([^"]*)"(?!:)|\b(\d\d?)\b/g;

/** Each run of a statement has them, and no request has brought them. @param requests of the route */
export function constantsOf(route: string, requests: readonly Sent[]): readonly string[] {
  const fixedParts = route.split(/[ /]/);
  const hasOneUser = new Set(requests.map(({ fields }) => fields.get(USER))).size === 1;
  const reads = requests.flatMap(({ fields, steps }) => {
    const user = fields.get(USER);
    const claims = user === undefined ? [] : claimsOf(String(user)).map(([, value]) => value);
    const sent = [...fields].filter(
      ([name, value]) => !name.startsWith('path') || !fixedParts.includes(String(value)),
    );
    const brought = wordsIn([sent.map(([, value]) => value), claims]);
    return steps.flatMap((step, i) => {
      if (!step.isLookup && !step.canStop) return [];
      const found = wordsIn(
        steps.slice(0, i).map(({ rows, keys }) => [rows, keys.map(({ before }) => before)]),
      );
      // A word that several users share is no name of a user, even if an earlier row has it.
      const isGiven = (value: string): boolean =>
        wordsIn(value).some(
          (word) => brought.includes(word) || ((hasOneUser || /\d/.test(word)) && found.includes(word)),
        );
      return {
        name: step.name,
        values: valuesOf(step).filter(
          (value) => !MAY_VARY.test(value) && !looksRandom(value) && !isGiven(value),
        ),
      };
    });
  });
  const constants = [...Map.groupBy(reads, ({ name }) => name).values()].flatMap((runs) =>
    (runs[0]?.values ?? []).filter((value) => runs.every(({ values }) => values.includes(value))),
  );
  return [...new Set(constants)];
}

function valuesOf({ text, values }: Step): readonly string[] {
  if (values.length > 0) return values;
  return [...text.matchAll(LITERAL)].map(([, sql, json, digit]) => sql ?? json ?? digit ?? '');
}

/** In lower case, because a program may change the case of what it gets. */
function wordsIn(value: unknown): readonly string[] {
  return (
    JSON.stringify(value)
      .toLowerCase()
      .match(/[\p{L}\d_]+/gu) ?? []
  );
}
