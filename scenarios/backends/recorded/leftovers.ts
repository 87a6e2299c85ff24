/** Searches a cleaned recording for what the user should look at before it is committed. */
import { secrecyOf, isIdName } from '../../engine/secrets/secrecy.ts';
import { looksRandom } from '../../engine/secrets/signs.ts';
import { ValueSearch } from '../../programs/services/journeys/encodings.ts';
import { fieldsOf, type Field, type Message } from '../../programs/services/journeys/fields.ts';
import { textsOf, valuesIn } from '../../programs/services/journeys/in-texts.ts';
import type { Cleaned } from './clean.ts';
import type { Exchange } from './har.ts';
import { loginsIn } from './logins.ts';
import { operationName } from './operations.ts';
import { DISTINCT_LENGTH } from './secrets.ts';

export interface Leftovers {
  /** Where a replaced value still stands. No place has a value, because the terminal may be logged. */
  readonly secrets: readonly string[];
  /** Where values stand that may be secrets: long random ones that are no ids, and free texts of logins. */
  readonly random: readonly string[];
}

const WORD_MAX = 4_000;
/** These stand for the name of a field that has none. */
const unnamed = { body: 'the body', path: 'a path' };
const longWord = /[\w+/-]{16}[\w+/-]*/g;

/** @param raw the exchanges before they were cleaned */
export function leftoversOf({ exchanges, secrets }: Cleaned, raw: readonly Exchange[]): Leftovers {
  const names = new Map(secrets.map(({ value, name }) => [value, name]));
  const search = new ValueSearch([...names.keys()].filter(({ length }) => length >= DISTINCT_LENGTH));
  const messages = exchanges.flatMap((one, i) =>
    (['request', 'response'] as const).map((side) => ({
      message: one[side],
      before: raw[i]![side],
      kind: `${side} ${operationName(one)}`,
      where: `the ${side} of ${operationName(one)} (entry ${i + 1})`,
    })),
  );
  const ids = new Set(
    messages.flatMap(({ message }) =>
      fieldsOf(message).flatMap((field) => (isIdName(field.names.at(-1) ?? '') ? wordsOf(field.value) : [])),
    ),
  );
  // Each is listed at its first place.
  const kept = new Map<string, string>();
  const random = new Map<string, string>();
  for (const { message, before, kind, where } of messages) {
    for (const value of valuesIn(message, search))
      kept.getOrInsertComputed(value, () => `the value of ${names.get(value)} in ${where}`);
    const recorded = new Set(textsOf(before).flatMap(wordsOf));
    for (const [word, name] of randomWordsIn(message))
      if (recorded.has(word) && !ids.has(word)) {
        ids.add(word);
        random.getOrInsertComputed(
          Object.values(unnamed).includes(name) ? `${name} ${kind}` : name,
          () => `${name} in ${where}`,
        );
      }
  }
  const listUnsure = (name: string, { where }: (typeof messages)[number]): void => {
    random.getOrInsertComputed(name, () => `${name} in ${where}`);
  };
  for (const { step, name } of loginsIn(raw).unsure) listUnsure(name, messages[2 * step]!);
  for (const sent of messages.filter(({ message }) => message.target !== ''))
    for (const field of fieldsOf(sent.message))
      if (!looksRandom(field.value) && secrecyOf(field) === 'unsure') listUnsure(nameOf(field), sent);
  return { secrets: [...kept.values()], random: [...random.values()] };
}

/** Each with the name of its innermost field. */
function randomWordsIn(message: Message): ReadonlyMap<string, string> {
  const inBody = message.isBinary === true ? [] : wordsOf(message.body);
  return new Map([
    ...inBody.map((word) => [word, unnamed.body] as const),
    ...fieldsOf(message).flatMap((field) =>
      wordsOf(field.value).map((word) => [word, nameOf(field)] as const),
    ),
  ]);
}

function wordsOf(text: string): readonly string[] {
  const words = text.match(longWord) ?? [];
  // Base64 has slashes, but in a path they part the words.
  const parts = words.flatMap((word) => (/(^|\/)[a-z-]{3,}\//.test(word) ? word.split('/') : word));
  // A longer one is a file.
  return parts.filter((word) => word.length <= WORD_MAX && looksRandom(word));
}

function nameOf({ place, names }: Field): string {
  const name = names.at(-1) ?? '';
  return place === 'path' ? unnamed.path : name === '' || looksRandom(name) ? unnamed.body : name;
}
