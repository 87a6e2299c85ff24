/** The forms in which a secret may stand in a text. */
import { Buffer } from 'node:buffer';
import { parse } from 'dotenv';
import { defined } from '../../../core/assert.ts';
import { isOpaque, secretPartsOf, type SecretPart } from './parts.ts';

export interface SecretForm {
  /** Its source, such as the real path of an env file. */
  readonly file: string;
  readonly name: string;
  /** The part and its encoding, as repro files store them: `password, url`. */
  readonly form: string;
  readonly text: string;
  /** Whether a piece of it is secret, too. */
  readonly isDivisible: boolean;
  /** A shorter piece never counts, not even at a cut. */
  readonly pieceMin: number;
}

/** The form of a whole value as it is. */
export const PLAIN_VALUE = 'value, plain';

type Named = readonly [name: string, parts: readonly SecretPart[]];

/** A shorter piece of base64 may come from any data. */
const BASE64_MIN = 6;
/** Fewer bytes of a dump may come from any data. */
const DUMPED_MIN = 8;
const entities = new Map([
  ['&', '&amp;'],
  ['<', '&lt;'],
  ['>', '&gt;'],
  ['"', '&quot;'],
  ["'", '&#39;'],
]);

const inJson = (text: string): string => JSON.stringify(text).slice(1, -1);

/** Programs and their servers escape a text in these ways before a report gets it. */
const escapes: Readonly<Record<string, (text: string) => string>> = {
  plain: (text) => text,
  url: (text) => encodeURIComponent(text),
  'url path': (text) => encodeURI(text),
  form: (text) => new URLSearchParams({ a: text }).toString().slice('a='.length),
  json: inJson,
  'json twice': (text) => inJson(inJson(text)),
  html: (text) => text.replace(/[&<>"']/g, (sign) => defined(entities.get(sign), 'it has an entity')),
  sql: (text) => text.replaceAll("'", "''"),
  latin1: (text) => Buffer.from(text).toString('latin1'),
  compose: (text) => text.replaceAll('$', () => '$$'),
};

const inHex = (bytes: readonly number[]): string[] => bytes.map((byte) => byte.toString(16).padStart(2, '0'));

/** Binary data is shown in these ways, as in `<Buffer 61 62>`. */
const dumps: Readonly<Record<string, (bytes: readonly number[]) => string>> = {
  hex: (bytes) => inHex(bytes).join(''),
  'upper hex': (bytes) => inHex(bytes).join('').toUpperCase(),
  'spaced hex': (bytes) => inHex(bytes).join(' '),
  bytes: (bytes) => bytes.join(','),
  'spaced bytes': (bytes) => bytes.join(', '),
  'Uint8Array as JSON': (bytes) => bytes.map((byte, at) => `"${at}":${byte}`).join(','),
  'bytes of Go': (bytes) => bytes.join(' '),
};

/** @param content the text of the env file */
export function formsIn(file: string, content: string): readonly SecretForm[] {
  const variables = expanded(parse(content));
  const ofOtherLoaders = otherReadingsOf(content)
    .filter(({ name, value }) => value !== variables[name])
    .map(({ name, value, reading }): Named => {
      const parts = defined(secretPartsOf({ ...variables, [name]: value }).get(name), 'it is a variable');
      // The words of a comment stand in other texts, too.
      const isWhole = /\s#/.test(value);
      return [
        name,
        parts.map((one) => ({
          ...one,
          part: `${one.part} ${reading}`,
          isDivisible: one.isDivisible && !isWhole,
        })),
      ];
    });
  return [...secretPartsOf(variables), ...ofOtherLoaders].flatMap(([name, parts]) =>
    formsOf(file, name, parts),
  );
}

/** The forms of a value that is secret as a whole. */
export function formsOfValue(file: string, name: string, text: string): readonly SecretForm[] {
  return formsOf(file, name, [{ part: 'value', text, isDivisible: true }]);
}

/** @param least as `pieceMin` of a form */
export function formsOf(
  file: string,
  name: string,
  parts: readonly SecretPart[],
  least = 0,
): readonly SecretForm[] {
  return parts.flatMap(({ part, text, isDivisible }) => {
    const formOf = (how: string, text: string, pieceMin = least): SecretForm => ({
      file,
      name,
      form: `${part}, ${how}`,
      text,
      isDivisible,
      pieceMin,
    });
    const asBytes = Object.entries(dumps).map(([how, dump]) => {
      const dumped = dump([...Buffer.from(text)]);
      return formOf(how, dumped, (Math.max(least, DUMPED_MIN) * dumped.length) / text.length);
    });
    return [
      ...Object.entries(escapes).map(([how, escape]) => formOf(how, escape(text))),
      ...base64Of(text).map(([how, encoded]) => formOf(how, encoded)),
      ...(isOpaque(text)
        ? [formOf('lower case', text.toLowerCase()), formOf('upper case', text.toUpperCase())]
        : []),
      ...(text.length >= DUMPED_MIN ? asBytes : []),
    ];
  });
}

/**
 * dotenv ends a value at any `#`, and takes the last line with a name. Compose and shells end it only at a
 * `#` after a space, `docker run` never does, and some loaders take the first line.
 */
function otherReadingsOf(content: string): readonly { name: string; value: string; reading: string }[] {
  const lines = [...content.matchAll(/^[ \t]*(?:export[ \t]+)?([\w.-]+)[ \t]*=[ \t]*(.*?)[ \t]*$/gm)];
  return lines.flatMap(([, name = '', written = ''], at) => {
    const number = lines.slice(0, at + 1).filter(([, other]) => other === name).length;
    const quoted = /^(["'`])(.*)\1(?:\s+#.*)?$/.exec(written)?.[2];
    const values = quoted === undefined ? [written.replace(/\s+#.*/, ''), written] : [quoted];
    return [...new Set(values)]
      .filter((value) => !/^(#\s|["'`])/.test(value))
      .map((value, i) => ({ name, value, reading: `as written ${number}.${i + 1}` }));
  });
}

/** Replaces `${NAME}` and `$NAME` by an earlier variable of the file, as dotenv-expand does. */
function expanded(variables: Readonly<Record<string, string>>): Record<string, string> {
  const values = new Map<string, string>();
  for (const [name, value] of Object.entries(variables))
    values.set(
      name,
      value.replace(
        /\$\{(\w+)\}|\$\w+/g,
        (written, inBraces?: string) => values.get(inBraces ?? written.slice(1)) ?? written,
      ),
    );
  return Object.fromEntries(values);
}

/**
 * Base64 encodes three bytes at a time, so a secret within longer data has three forms. Each leaves out the
 * characters that also depend on its neighbours.
 */
function base64Of(text: string): readonly (readonly [how: string, text: string])[] {
  const bytes = Buffer.from(text);
  const charactersOf = (count: number): number => (count * 4) / 3;
  const forms = (['base64', 'base64url'] as const).flatMap((encoding) =>
    [0, 1, 2].flatMap((before) => {
      const all = Buffer.concat([Buffer.alloc(before), bytes]).toString(encoding);
      const [from, to] = [Math.ceil(charactersOf(before)), Math.floor(charactersOf(before + bytes.length))];
      return [
        [`${encoding} at the end, after ${before}`, all.slice(from)] as const,
        [`${encoding} after ${before}`, all.slice(from, to)] as const,
      ];
    }),
  );
  return forms.filter(([, encoded]) => encoded.length >= BASE64_MIN);
}
