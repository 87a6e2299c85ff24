/** The forms in which the secrets of an env file may stand in a text. */
import { Buffer } from 'node:buffer';
import { parse } from 'dotenv';
import { defined } from '../../../sim/defined.ts';
import { secretPartsOf, type SecretPart } from './parts.ts';

export interface SecretForm {
  /** The real path of its env file. */
  readonly file: string;
  readonly name: string;
  /** The part and its encoding, as repro files store them: `password, url`. */
  readonly form: string;
  readonly text: string;
  /** Whether a piece of it is secret, too. */
  readonly isDivisible: boolean;
}

type Named = readonly [name: string, parts: readonly SecretPart[]];

/** A shorter piece of base64 may come from any data. */
const BASE64_MIN = 6;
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
    parts.flatMap(({ part, text, isDivisible }) => [
      ...Object.entries(escapes).map(([how, escape]) => ({
        file,
        name,
        form: `${part}, ${how}`,
        text: escape(text),
        isDivisible,
      })),
      ...base64Of(text).map(([how, text]) => ({ file, name, form: `${part}, ${how}`, text, isDivisible })),
    ]),
  );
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
