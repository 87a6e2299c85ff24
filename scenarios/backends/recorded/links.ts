/** Finds the values in recorded requests that earlier responses gave, so that a replay uses the live ones. */
import { group, sort } from 'd3-array';
import { looksRandom } from '../../engine/secrets/signs.ts';
import { ValueSearch } from '../../programs/services/journeys/encodings.ts';
import { fieldsOf, withFields, type Field } from '../../programs/services/journeys/fields.ts';
import { givenFieldsOf, valuesIn } from '../../programs/services/journeys/in-texts.ts';
import { fieldKey, IN_TEXT, type Link } from '../../programs/services/journeys/journey.ts';
import type { Exchange } from './har.ts';
import { argumentsOf, creates, operationName, resultTypeOf } from './operations.ts';
import { isId, likeness, ownerNames, thingsIn, type Thing } from './things.ts';

export interface GuessedLink extends Link {
  /** Less likely sources of the same value. */
  readonly others: readonly Link['from'][];
  /** Only the value speaks for it, and the field is not called an id. So it may be no link at all. */
  readonly isDoubtful?: true;
}

export interface Links {
  readonly links: readonly GuessedLink[];
  /** Fields that equal the id of a new thing, though the names differ: `assignees: [2]` for a user. */
  readonly possibleLinks: readonly GuessedLink[];
}

interface Given {
  readonly from: Link['from'];
  readonly field: Field;
  readonly isId: boolean;
  readonly things: readonly Thing[];
  /** Whether its request has created something. A list may have another order in the replay. */
  readonly isMade: boolean;
  readonly source: string;
}

/** A short value such as 1 stands in many responses. Only so many of the last are compared. */
const CANDIDATES_MAX = 200;
const OTHERS_MAX = 3;
/** A longer value is a file. */
const VALUE_MAX = 20_000;
/** On the scale of `likeness`. */
const points = { sameName: 1, made: 1.5, needed: 0.5, sameNoun: 2 };

/** For each request, its links. Their steps are positions in `exchanges`. */
export function linksOf(exchanges: readonly Exchange[]): readonly Links[] {
  const given = new Map<string, Given[]>();
  const unique = new ValueSearch();
  /** A text that a client knew before any response had it. Numbers may be equal by chance. */
  const ofClients = new Set<string>();
  return exchanges.map((exchange, step) => {
    const sent = fieldsOf(exchange.request);
    const wanted = wantedBy(exchange);
    const links: GuessedLink[] = [];
    const possibleLinks: GuessedLink[] = [];
    const unlinked = withFields(exchange.request, (field) => {
      const candidates = given.get(field.value);
      if (candidates === undefined) return field.value;
      const key = fieldKey(field);
      const [link] = linkTo(sourcesOf(field, wanted(field), exchange.source, candidates), key);
      const isSure = isId(field) || field.place === 'cookie' || isOwnId(field.value, candidates);
      if (link !== undefined) links.push(isSure ? link : { ...link, isDoubtful: true });
      else if (field.place !== 'cookie' && field.place !== 'header')
        possibleLinks.push(...linkTo(madeIn(candidates, exchange.source), key));
      return link === undefined ? field.value : '';
    });
    for (const value of valuesIn(unlinked, unique))
      links.push(...linkTo(bySureness(given.get(value)!), IN_TEXT));
    for (const { value } of sent) if (!given.has(value) && !/^\d+$/.test(value)) ofClients.add(value);
    const sentByValue = group(sent, ({ value }) => value);
    for (const one of givenBy(exchange, step)) {
      const { value } = one.field;
      const alike = sentByValue.get(value)?.slice(0, CANDIDATES_MAX) ?? [];
      if (ofClients.has(value) || alike.some((field) => isEcho(field, wanted(field), one))) continue;
      const candidates = given.getOrInsertComputed(value, () => []);
      if (one.field.place === 'cookie' || one.isId || isUnique(value)) addCandidate(candidates, one);
      if (isUnique(value)) unique.add(value);
    }
    return { links, possibleLinks };
  });
}

/** @param sources the likeliest first. Without one, there is no link */
function linkTo(sources: readonly Given[], key: string): readonly GuessedLink[] {
  const [first, ...later] = sources.slice(0, 1 + OTHERS_MAX);
  if (first === undefined) return [];
  return [{ key, value: first.field.value, from: first.from, others: later.map(({ from }) => from) }];
}

/** The ids of the things that writes have made, the latest first. */
function madeIn(candidates: readonly Given[], source: string): readonly Given[] {
  const isOwnField = ({ field }: Given): boolean => thingsIn(field.names).length <= 2;
  return candidates
    .filter((one) => one.isMade && one.isId && one.source === source && isOwnField(one))
    .toReversed();
}

/** Whether the value alone says which thing is meant. */
function isOwnId(value: string, candidates: readonly Given[]): boolean {
  return isUnique(value) || candidates.some(isGeneratedId);
}

/** A body is the same behind any proxy, and the path of a `location` may not be. */
function bySureness(candidates: readonly Given[]): readonly Given[] {
  return sort(
    candidates,
    (one) => !one.isMade,
    (one) => one.field.place === 'path',
  );
}

/** When there are too many, drops a list that shows the thing before the request that made it. */
function addCandidate(candidates: Given[], one: Given): void {
  candidates.push(one);
  if (candidates.length <= CANDIDATES_MAX) return;
  const oldestOfList = candidates.findIndex(({ isMade }) => !isMade);
  candidates.splice(Math.max(0, oldestOfList), 1);
}

/** The segments of its path, and the field of GraphQL. */
function routeNames(exchange: Exchange): readonly string[] {
  return operationName(exchange).replaceAll('{id}', '').split(/[ /.]/).slice(1);
}

function wantedBy(exchange: Exchange): (field: Field) => readonly Thing[] {
  const route = routeNames(exchange);
  const args = argumentsOf(exchange);
  return (field) => {
    const names = field.names.map(
      (name, i) => (field.names[i - 1] === 'variables' && args.get(name)) || name,
    );
    // `roles: [4]` and `role: { connect: 4 }` name their thing, though they do not say `id`.
    if (!isId(field)) return field.place === 'path' ? [] : thingsIn(names).slice(0, 1);
    const named = thingsIn(ownerNames({ ...field, names }));
    // A plain `id` belongs to what the operation is about, and so may a `parentId`.
    return field.place === 'path' ? named : [...named, ...thingsIn(route)];
  };
}

function givenBy(exchange: Exchange, step: number): readonly Given[] {
  const route = routeNames(exchange);
  const isMade = creates(exchange);
  const type = resultTypeOf(exchange);
  const { response, source } = exchange;
  return [...group(givenFieldsOf(response), fieldKey)].flatMap(([key, fields]) => {
    const first = fields[0]!;
    const names = first.names.map((name, i) => (i === 1 && first.names[0] === 'data' && type) || name);
    const things = thingsIn([...route, ...ownerNames({ ...first, names })]);
    const hasIdName = isId(first);
    return fields
      .map((field, index) => ({
        from: { step, key, index },
        field,
        isId: field.place === 'path' ? isId(field) : hasIdName,
        things,
        isMade,
        source,
      }))
      .filter(({ field }) => field.value !== '');
  });
}

/** A response that repeats a value has not given it. But another thing may have the same number. */
function isEcho(sent: Field, wanted: readonly Thing[], { things }: Given): boolean {
  if (!/^\d+$/.test(sent.value) || isUnique(sent.value)) return true;
  return likeness(wanted.slice(0, 1), things.slice(0, 1)) >= points.sameNoun;
}

/** The likeliest first. */
function sourcesOf(
  field: Field,
  wanted: readonly Thing[],
  source: string,
  candidates: readonly Given[],
): readonly Given[] {
  const name = field.names.at(-1);
  const isNamedAlike = (one: Given): boolean => one.field.names.at(-1) === name;
  const sameCookie = candidates.find((one) => one.field.place === 'cookie' && isNamedAlike(one));
  if (field.place === 'cookie' && sameCookie !== undefined) return [sameCookie];
  if (isOwnId(field.value, candidates)) return bySureness(candidates);
  if (field.place === 'query' && name === 'page') return [];
  const hasOwnName = field.place !== 'path' && !/^_?ids?$/i.test(name ?? '');
  const needed = isId(field) ? points.needed : points.sameNoun;
  const score = (one: Given): number => {
    const alike = likeness(wanted, one.things);
    const kinship = Math.max(alike, hasOwnName && isNamedAlike(one) ? points.sameName : 0);
    if (!one.isId || one.source !== source || kinship < needed) return 0;
    return kinship * (one.isMade ? points.made : 1);
  };
  const possible = candidates.filter((one) => score(one) > 0);
  // A test suite may empty its database, and then gets the same numbers again. So the latest counts.
  return sort(possible.toReversed(), (one) => -score(one));
}

/** An id of letters, such as `UOyxhdiFlo`. It is too short to look random. */
function isGeneratedId({ field: { place, names, value } }: Given): boolean {
  return (
    place === 'body' &&
    /id$/i.test(names.at(-1) ?? '') &&
    /^(?=.*[a-z])(?=.+[A-Z\d])[a-zA-Z\d_-]{8,}$/.test(value)
  );
}

/** No two things get such a value by chance. */
function isUnique(value: string): boolean {
  if (value.length > VALUE_MAX) return false;
  return (
    looksRandom(value) ||
    (/^[\w.~+/=:|-]{12,}$/.test(value) && /\d.*\d/.test(value) && !/^\d{4}-\d\d-/.test(value))
  );
}
