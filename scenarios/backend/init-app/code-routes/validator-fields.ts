/** Reads the fields of a schema of zod, Joi or yup. */
import { looksRandom } from '../../../engine/secrets/signs.ts';
import { itemsAfter, itemsAt, outline, quotedWords } from './brackets.ts';
import { distinctFields, objectOf, optionalFields, type Field, type Schema } from './code-route.ts';
import type { Code, Definitions } from './definitions.ts';

/** Schemas may contain themselves. */
export const maxDepth = 3;

const objectStart =
  /\b(?:z|Joi|joi|yup|Yup)\s*\.(?:strictO|looseO|o)bject\((?:\)\s*\.(?:keys|shape)\()?\s*\{/;
/** `const signUp = login.extend({`, and the same in Joi and yup. */
const extension = /^(?:export )?const \w+ = (\w+)\s*\.(?:extend|keys|append|shape)\(\s*\{/;
const types = [
  [/\.array\(/, 'array'],
  [/(\.o|O)bject\(|\.record\(/, 'object'],
  [/\.(number|int)\(/, 'integer'],
  [/\.bool(ean)?\(/, 'boolean'],
] as const;
const formats = [
  [/\.email\(/, 'email'],
  [/\.[ug]uid\w*\(/, 'uuid'],
  [/\.ur[il]\(/, 'uri'],
  [/\.(date(time)?|isoDate)\(/, 'date-time'],
] as const;

/** The fields of the first schema of an object in the code. */
export function validatorFields({ file, text }: Code, definitions: Definitions, depth = 0): Field[] {
  if (depth > maxDepth) return [];
  const parent = definitions.of(extension.exec(text)?.[1] ?? '', file);
  const own = itemsAfter(text, parent === undefined ? objectStart : extension).flatMap((item): Field[] => {
    const [, name, written = name!] = /^['"]?(\w+)['"]?(?::\s*(.*))?$/s.exec(item) ?? [];
    if (name === undefined) return [];
    const base = definitions.of(/^\w*/.exec(written)![0], file)?.text ?? '';
    const rule = base + written;
    const calls = outline(rule);
    const isRequired = /\b(joi|yup)\b/i.test(calls)
      ? /\.required\(/.test(calls)
      : !/\.(optional|nullish|default)\(/.test(calls);
    return [{ name, isRequired, schema: schemaOf({ file, text: rule }, definitions, depth) }];
  });
  const inherited = parent === undefined ? [] : validatorFields(parent, definitions, depth + 1);
  const fields = distinctFields([...inherited, ...own]);
  return /\}\)\s*\.partial\(\)/.test(text) ? optionalFields(fields) : fields;
}

function schemaOf(code: Code, definitions: Definitions, depth: number): Schema {
  const calls = outline(code.text);
  const given = (call: RegExp): string => {
    const match = call.exec(calls);
    return match === null ? '' : itemsAt(code.text, match.index + match[0].length - 1).join();
  };
  const type = types.find(([sign]) => sign.test(calls))?.[1] ?? 'string';
  if (type === 'object') return objectOf(validatorFields(code, definitions, depth + 1));
  if (type === 'array' && depth <= maxDepth) {
    const text = given(/\.(items|of)\(/) || given(/\.array\(/);
    return { type, items: schemaOf({ ...code, text }, definitions, depth + 1) };
  }
  if (type === 'integer') return numberSchema(given(/\.(min|gte)\(/), given(/\.(max|lte)\(/));
  if (type !== 'string') return { type };
  return textSchema({
    choices: choicesIn({ ...code, text: given(/\.(enum|nativeEnum|literal|valid|oneOf)\(/) }, definitions),
    format: formats.find(([sign]) => sign.test(calls))?.[1],
    least: given(/\.(min|length)\(/),
    most: given(/\.(max|length)\(/),
  });
}

/** The values of a list, or of the list or enum that the code names. */
export function choicesIn({ file, text }: Code, definitions: Definitions): string[] {
  const code = definitions.of(text, file)?.text ?? text;
  // The only valid value may be a secret, such as the code of an invitation.
  return /\benv[.[]/.test(code) ? [] : quotedWords(code).filter((word) => !looksRandom(word));
}

/** The bounds are source text. Only a number counts, and not the start of `60 * 60`. */
export function numberSchema(least: string, most: string): Schema {
  const [minimum, maximum] = [least, most].map((text) =>
    /^(-?[\d_]+(?:\.\d+)?)(,|$)/.exec(text.trim())?.[1]?.replaceAll('_', ''),
  );
  return {
    type: 'integer',
    ...(minimum !== undefined && { minimum: Number(minimum) }),
    ...(maximum !== undefined && { maximum: Number(maximum) }),
  };
}

/** The lengths are source text. Only a number counts. */
export function textSchema(rules: {
  readonly choices: readonly string[];
  readonly format: string | undefined;
  readonly least: string;
  readonly most: string;
}): Schema {
  const { choices, format } = rules;
  const [minLength, maxLength] = [parseInt(rules.least, 10), parseInt(rules.most, 10)];
  return {
    type: 'string',
    ...(choices.length > 0 && { enum: choices }),
    ...(format !== undefined && { format }),
    ...(minLength > 1 && { minLength }),
    ...(maxLength > 0 && { maxLength }),
  };
}
