/** Guesses from nearby names which kind of record a recorded id means, since every table has an id 1. */
import type { Field } from '../../programs/services/journeys/fields.ts';
import { singular, thingNamesIn } from '../../programs/services/clients/response-values.ts';

/** The words of a thing, such as `['order', 'line']`. The last one is the noun. */
export type Thing = readonly string[];

const idWord = /^(id|uuid|guid|slug|code|key|number|version|revision|rev|token|cursor|etag)$/;
const verb = /^(get|list|find|create|add|new|insert|set|update|edit|delete|remove|(dis)?connect)$/;
const namesNoThing = /^(|api|rest|trpc|graphql|variable|input|json|where|v?\d+)$/;
const preposition = / (?:to|from|by|for|of|in|on|with)(?: |$)/;
/** Later ones would count too little to matter. */
const THINGS_MAX = 4;

export function isId({ place, names, value }: Field): boolean {
  // In a path, a plain word is mostly a part of the route.
  if (place === 'path') return /[\d_-]/.test(value);
  const name = names.at(-1) ?? '';
  return name === '' || idWord.test(singular(wordsOf(name).at(-1) ?? ''));
}

/**
 * The likeliest first. It is `user` for `userId`, for the `id` in a field `user`, for `/users/7`, and for the
 * `id` of `createUser`. The `id` of `addNoteToOrder` belongs to a note, or else to an order.
 * @param names the outermost first
 */
export function thingsIn(names: readonly string[]): readonly Thing[] {
  return thingNamesIn(names)
    .toReversed()
    .flatMap((name) => ` ${wordsOf(name).join(' ')}`.split(preposition))
    .map((phrase) => phrase.split(' ').map(singular))
    .map((words) => words.filter((word) => !verb.test(word) && !namesNoThing.test(word)))
    .filter(({ length }) => length > 0)
    .slice(0, THINGS_MAX);
}

/** The names of a field, without the word that makes it an id: `user` stays of `userId`. */
export function ownerNames({ place, names }: Field): readonly string[] {
  if (place === 'path') return names.slice(-1);
  return [
    ...names.slice(0, -1),
    wordsOf(names.at(-1) ?? '')
      .slice(0, -1)
      .join('-'),
  ];
}

/** From 0 for unrelated things to 3 for the same one. Each later thing of a list counts half. */
export function likeness(wanted: readonly Thing[], given: readonly Thing[]): number {
  let most = 0;
  for (const [i, one] of wanted.entries())
    for (const [j, other] of given.entries()) most = Math.max(most, alike(one, other) / (1 << (i + j)));
  return most;
}

function alike(one: Thing, other: Thing): number {
  const shared = one.filter((word) => other.includes(word)).length;
  return (one.at(-1) === other.at(-1) ? 2 : 0) + shared / Math.max(one.length, other.length);
}

function wordsOf(name: string): readonly string[] {
  return name
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^a-z\d]+/)
    .filter(Boolean);
}
