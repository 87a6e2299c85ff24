/** Generates strings that a service is likely to accept, by a field's format or, failing that, its name. */
import type { Words } from '../../../sim/random/distributions.ts';
import { streamOf } from '../../../sim/random/random.ts';
import type { Part } from './document.ts';
import { matching } from '../../programs/services/clients/patterns.ts';

/** The same in all calls, so that a login fits an earlier sign-up. It passes the usual rules. */
const PASSWORD = 'Storm9Glass!pw';
const LENGTH_MAX = 10_000;

type Make = (id: string, random: Words) => string;

/** Tried on the format, and then on the name in snake case. The first one that fits counts. */
const kinds: readonly (readonly [RegExp, Make])[] = [
  [/e_?mail(_address)?$/, (id) => `${id}@example.com`],
  [/password|passphrase/, () => PASSWORD],
  [/^date$|(^|_)(birthday|dob)$|_date$/, (_, random) => `2030-01-${random.between(10, 28)}`],
  [
    /^date-time$|_at$|(^|_)(timestamp|deadline)$/,
    (_, random) => `2030-01-${random.between(10, 28)}T12:00:00.000Z`,
  ],
  [/^time$/, () => '12:00:00Z'],
  [/^duration$/, () => 'PT1H'],
  [/(^|_)(uu|gu)?ids?$/, (_, random) => uuid(random)],
  [/(^|_)(ur[il]|iri|link|href|website|homepage|target|avatar|image)$/, (id) => `https://example.com/${id}`],
  [/(^|_)(host|hostname|domain)$/, (id) => `${id}.example.com`],
  [/^ipv6$/, (_, random) => `2001:db8::${random.between(1, 9_999)}`],
  [/(^|_)(ip|ipv4)$/, (_, random) => `192.0.2.${random.between(1, 254)}`],
  [/phone|mobile/, (_, random) => `+1415555${random.between(1_000, 9_999)}`],
  [/(^|_)(zip|postal)(_?code)?$/, (_, random) => String(random.between(10_000, 99_999))],
  [/(^|_)country(_code)?$/, () => 'US'],
  [/(^|_)currency(_code)?$/, () => 'USD'],
  [/(^|_)(lang|language|locale)$/, () => 'en'],
  [/time_?zone$/, () => 'UTC'],
  [/(^|_)colou?r$/, () => '#336699'],
  [/^(byte|base64)$/, (id) => btoa(id)],
];

/**
 * @param names of the field, and of what it belongs to: the `name` of a domain may have to be a domain
 * @param id differs in each call
 */
export function drawText(schema: Part, names: readonly string[], id: string, random: Words): string {
  const { minLength = 0, maxLength = Infinity } = schema as { minLength?: number; maxLength?: number };
  const text = makerOf(schema, names)?.(id, random) ?? plain(id, random);
  // The id stands at the end of a plain text.
  const fitted = text.length > maxLength ? text.slice(text.length - maxLength) : text;
  const lengths = { minLength: Math.min(minLength, LENGTH_MAX), maxLength };
  const padded = fitted.padStart(lengths.minLength, 'x');
  const { pattern } = schema;
  return typeof pattern === 'string' ? matching(padded, pattern, lengths, random) : padded;
}

/** Undefined: neither its format nor its name says what such a text looks like. */
export function usualText(schema: Part, name: string): string | undefined {
  return makerOf(schema, [name]) && drawText(schema, [name], 'example', streamOf(1, 'plan/example'));
}

function makerOf(schema: Part, names: readonly string[]): Make | undefined {
  const words = [String(schema['format'] ?? schema['contentEncoding']), ...names.map(snakeCase)];
  return words.flatMap((word) => kinds.filter(([pattern]) => pattern.test(word)))[0]?.[1];
}

function snakeCase(name: string): string {
  return name
    .replace(/([a-z0-9])([A-Z])/g, '$1_$2')
    .replaceAll('-', '_')
    .toLowerCase();
}

/** Some fields take only letters, and do not say so. */
function plain(id: string, random: Words): string {
  const letters = id.replace(/\d/g, (digit) => 'abdefghijk'[Number(digit)]!);
  return `text${random.below(4) === 0 ? letters : id}`;
}

function uuid(random: Words): string {
  return 'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replace(/x/g, () => random.below(16).toString(16));
}
