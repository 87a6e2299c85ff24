/** Finds the values in requests that earlier responses gave. */
import { greatest, group } from 'd3-array';
import { looksRandom } from '../../engine/secrets/signs.ts';
import { fieldsOf, type Field } from '../services/journeys/fields.ts';
import { keyOf, type Link } from '../services/journeys/journey.ts';
import { singular, WRAPPER } from '../services/known-values.ts';
import type { Exchange } from './har.ts';
import { nameOf, writes } from './operations.ts';

interface Given {
  readonly from: Link['from'];
  readonly field: Field;
  /** The words that may say what the value belongs to, the most likely one first. */
  readonly owners: readonly string[];
  readonly isMade: boolean;
  readonly source: string;
}

const idName = /(^|[_.-])(ids?|uuid|guid|slug|code|key|number|version|revision|rev|token|cursor|etag)$/i;
const idInCamelCase = /[a-z](Ids?|IDs?|Uuid|Slug|Code|Key|Number|Version|Token|Cursor)$/;
const namesNoThing = /^(|id|by|get|create|add|new|update|delete|remove|location|api|rest|trpc|graphql|v\d+)$/;
/** A short value such as 1 stands in many responses. Only so many of the last are compared. */
const CANDIDATES_MAX = 50;
const points = { ownOwner: 4, otherOwner: 2, sameName: 3, made: 3, needed: 2 };

/** For each request, its links. Their steps are positions in `exchanges`. */
export function linksOf(exchanges: readonly Exchange[]): readonly (readonly Link[])[] {
  const given = new Map<string, Given[]>();
  /** A text that a client knew before any response had it. Numbers may be equal by chance. */
  const ofClients = new Set<string>();
  return exchanges.map((exchange, step) => {
    const sent = fieldsOf(exchange.request);
    const operation = wordsOf(nameOf(exchange));
    const links = sent.flatMap((field): Link[] => {
      const from = bestSource(field, operation, exchange.source, given.get(field.value) ?? []);
      return from === undefined ? [] : [{ key: keyOf(field), value: field.value, from }];
    });
    for (const { value } of sent) if (!given.has(value) && !/^\d+$/.test(value)) ofClients.add(value);
    const sentByValue = group(sent, ({ value }) => value);
    const counts = new Map<string, number>();
    const isMade = writes(exchange) && exchange.method === 'POST';
    for (const field of fieldsOf(exchange.response)) {
      const key = keyOf(field);
      const index = counts.get(key) ?? 0;
      counts.set(key, index + 1);
      const owners = ownersOf(field, operation);
      const one = { from: { step, key, index }, field, owners, isMade, source: exchange.source };
      if (field.value === '' || ofClients.has(field.value)) continue;
      const alike = sentByValue.get(field.value)?.slice(0, CANDIDATES_MAX) ?? [];
      if (alike.some((other) => isEcho(other, one, operation))) continue;
      given.set(field.value, [...(given.get(field.value) ?? []).slice(-CANDIDATES_MAX), one]);
    }
    return links;
  });
}

/** A response that repeats a value has not given it. But a new thing may get the same number. */
function isEcho(sent: Field, given: Given, operation: readonly string[]): boolean {
  const isNewThing =
    given.isMade && /^_?id$/i.test(given.field.names.at(-1) ?? '') && /^\d+$/.test(sent.value);
  return !isNewThing || ownersOf(sent, operation)[0] === given.owners[0];
}

function bestSource(
  field: Field,
  operation: readonly string[],
  source: string,
  candidates: readonly Given[],
): Link['from'] | undefined {
  if (candidates.length === 0) return undefined;
  const name = field.names.at(-1);
  const sameCookie = candidates.find(
    (one) => one.field.place === 'cookie' && one.field.names.at(-1) === name,
  );
  if (field.place === 'cookie' && sameCookie !== undefined) return sameCookie.from;
  if (isUnique(field.value)) return (candidates.find(({ isMade }) => isMade) ?? candidates.at(-1)!).from;
  if (!isId(field)) return undefined;
  const named = ownersOf(field, []);
  const wanted = named.length > 0 ? named : operation.toReversed();
  const score = ({ field: other, owners, isMade }: Given): number => {
    const isNamedAlike = field.place !== 'path' && other.names.at(-1) === name && !/^_?ids?$/i.test(name!);
    const isRelated = owners.some((owner) => wanted.includes(owner));
    const ofOwner = owners[0] === wanted[0] ? points.ownOwner : isRelated ? points.otherOwner : 0;
    const kinship = ofOwner + (isNamedAlike ? points.sameName : 0);
    return kinship < points.needed ? 0 : kinship + (isMade ? points.made : 0);
  };
  const possible = candidates.filter((one) => one.source === source && isId(one.field) && score(one) > 0);
  // A test suite may empty its database, and then gets the same numbers again. So the latest counts.
  return greatest(possible.toReversed(), score)?.from;
}

/** No two things get such a value by chance. */
function isUnique(value: string): boolean {
  return (
    looksRandom(value) ||
    (/^[\w.~+/=:|-]{12,}$/.test(value) && /\d.*\d/.test(value) && !/^\d{4}-\d\d-/.test(value))
  );
}

function isId({ place, names, value }: Field): boolean {
  const name = names.at(-1) ?? '';
  // In a path, a plain word is mostly a part of the route.
  if (place === 'path') return /[\d_-]/.test(value);
  return name === '' || idName.test(name) || idInCamelCase.test(name);
}

/** `user` for `userId`, for the `id` in a field `user`, for `/users/7`, and for the `id` of `createUser`. */
function ownersOf({ place, names }: Field, operation: readonly string[]): readonly string[] {
  const own = names.filter((name) => !WRAPPER.test(name) && !/^(variables|input|json|where|\d+)$/.test(name));
  const words = own.flatMap(wordsOf).filter((word) => place === 'path' || !idName.test(word));
  return [...words.toReversed(), ...operation.toReversed()];
}

function wordsOf(text: string): readonly string[] {
  const words = text
    .replace(/^[A-Z]+ |\{id\}/g, '')
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .split(/[^a-z\d]+/i);
  return words.map(singular).filter((word) => !namesNoThing.test(word));
}
