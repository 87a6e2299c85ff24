/** Finds the fields that an error response blames. Only names and values count, so any language works. */
import { stripVTControlCharacters } from 'node:util';
import type { Json } from '../../../../core/observe-requests.ts';
import type { Sent } from '../play/call-log.ts';
import { isDistinct, leavesIn, plainName, type Leaf } from '../play/cells.ts';
import { keyOf, nameAt, type Field } from '../play/recipe.ts';
import type { Observed, Place } from '../watch/observed.ts';

const SHOWN_MAX = 240;
const SENTENCE_MAX = 600;
/** A shorter name may be a part of any word. */
const INNER_NAME_LEAST = 6;

export function sentencesOf(
  { result, steps, isSuccess }: Sent,
  { errors, uncaught }: Observed,
): readonly string[] {
  if (isSuccess) return [];
  // The outer fields are those of every error, such as `status`. Inner ones may be the refused fields.
  const inBody = textsIn(result.body).map(
    ({ at, value }) => `${at.slice(1).filter(isOwnName).join(' ')} ${value}`,
  );
  const all = [
    ...inBody,
    ...errors,
    ...(uncaught === undefined ? [] : [uncaught]),
    ...steps.flatMap(({ error }) => error ?? []),
  ];
  return [...new Set(all.map((text) => readable(text).slice(0, SENTENCE_MAX)))];
}

export function blamedIn(
  complaint: readonly string[],
  fields: readonly Field[],
  values: readonly Leaf[],
): readonly Place[] {
  const text = complaint.join('\n').toLowerCase();
  const words = new Set(wordsIn(complaint).map(plainName));
  const isQuoted = (at: Place): boolean =>
    values.some(
      (one) =>
        keyOf(one.at) === keyOf(at) &&
        isDistinct(one.value) &&
        text.includes(String(one.value).toLowerCase()),
    );
  const isNamed = (at: Place): boolean => {
    const name = plainName(nameAt(at));
    return words.has(name) || (name.length >= INNER_NAME_LEAST && plainName(text).includes(name));
  };
  const places = fields.map(({ at }) => at);
  return [...new Set([...places.filter(isQuoted), ...places.filter(isNamed)])];
}

export function wordsIn(complaint: readonly string[]): readonly string[] {
  return complaint.join(' ').match(/[\p{L}_][\p{L}\d_-]*/gu) ?? [];
}

/** For people: what the server has said. */
export function messageOf(body: Json | undefined): string {
  const texts = textsIn(body).map(({ value }) => readable(String(value)));
  const sentences = texts.filter((text) => text.includes(' '));
  const all = [...new Set(sentences.length > 0 ? sentences : texts)];
  // A stack repeats the message.
  const text = all.filter((one, i) => !all.slice(0, i).some((earlier) => one.includes(earlier))).join('; ');
  return text.length > SHOWN_MAX ? `${text.slice(0, SHOWN_MAX)}…` : text;
}

/** Times, ids and the path of the request differ from one refusal to the next. */
function textsIn(body: Json | undefined): readonly Leaf[] {
  return leavesIn(body).filter(
    ({ value }) =>
      typeof value === 'string' && !/^(\d{4}-\d\d-\d\dT|\/\S*$|[\da-f-]{32,}$|\s*at .*:\d+|$)/.test(value),
  );
}

function isOwnName(name: string): boolean {
  return !/^(\d+|code|message|msg|path|type|name|value|location|status|kind|description)$/.test(name);
}

/** Without HTML, colours and stack traces. */
function readable(text: string): string {
  const plain = /<\/\w+>/.test(text) ? withoutHtml(text) : text;
  return stripVTControlCharacters(plain)
    .replace(/\n\s*at .*/g, '')
    .replace(/\$stormglassProbes\.looped is not a function or its return value/, 'a value')
    .replace(/\$stormglassProbes\.\w+\(\.\.\.\)/g, '(…)')
    .replace(/\s+/g, ' ')
    .trim();
}

function withoutHtml(html: string): string {
  const entities: Readonly<Record<string, string>> = {
    nbsp: ' ',
    quot: '"',
    '#39': "'",
    lt: '<',
    gt: '>',
    amp: '&',
  };
  return html
    .replace(/<(head|style|script)\b.*?<\/\1>/gis, '')
    .replace(/<br\s*\/?>/gi, '\n')
    .replace(/<[^<>]*>/g, ' ')
    .replace(/&(#?\w+);/g, (whole, name: string) => entities[name] ?? whole);
}
