/** Finds the fields that a handler or its middleware takes from a request. */
import { distinctFields, type Field } from './code-route.ts';
import type { Code, Definitions } from './definitions.ts';
import { validatorFields } from './validator-fields.ts';

const amount = /^(amount|price|quantity|qty|count|total|age|stock|rating)$/i;

/** A schema goes before the fields that the code only reads. */
export function handlerFields(
  codes: readonly Code[],
  place: 'body' | 'query',
  definitions: Definitions,
): Field[] {
  const named = codes.flatMap(({ file, text }) =>
    schemaNames(text, place).flatMap((name) => definitions.of(name, file) ?? []),
  );
  for (const { file, text } of [...codes, ...named]) {
    // One object may have a schema for each part of a request.
    const parts = [...text.matchAll(/\b(body|query|params): (?=\w+\s*\.object\()/g)];
    const start = parts.length === 0 ? 0 : parts.find(([, part]) => part === place)?.index;
    const fields = start === undefined ? [] : validatorFields({ file, text: text.slice(start) }, definitions);
    if (fields.length > 0) return fields;
  }
  return place === 'body' ? distinctFields(codes.flatMap(({ text }) => readFields(text))) : [];
}

/** First those that check this part of the request, as in `newUser.parse(req.body)`. Then the usual names. */
function schemaNames(text: string, place: 'body' | 'query'): string[] {
  const part = place === 'body' ? String.raw`(?:\bbody\b|\.json\()` : String.raw`\bquery\b`;
  const checks = new RegExp(
    String.raw`\b([\w.]{1,80})\.(?:parse|safeParse|validate)(?:Async|Sync)?\([\w .]{0,40}${part}`,
    'g',
  );
  return [
    ...[...text.matchAll(checks)].map(([, name = '']) => name),
    ...(text.match(/\b\w*schema\b/gi) ?? []),
  ];
}

/** The text does not show which of them may be missing. A request with all of them mostly works. */
function readFields(text: string): Field[] {
  const single = [...text.matchAll(/\.body\??\.(\w+)\b(?!\()|\bbody\(['"](\w+)['"]/g)].map(
    ([, read, checked]) => read ?? checked!,
  );
  const destructured = [
    ...text.matchAll(/\{([^{}]{1,500})\} = (?:[\w.]+\.body\b(?!\.)|await (?:c\.)?req(?:uest)?\.json\()/g),
  ].flatMap(([, names]) => names!.split(',').flatMap((one) => /^\w+/.exec(one.trim())?.[0] ?? []));
  return [...single, ...destructured].map((name) => ({
    name,
    isRequired: true,
    schema: schemaOf(name, text),
  }));
}

function schemaOf(name: string, handler: string): Field['schema'] {
  const asList = new RegExp(
    String.raw`\b${name}\.(map|forEach|reduce|filter)\(|\bof (\w+\.body\.)?${name}\b`,
  );
  if (asList.test(handler)) return { type: 'array', items: { type: 'object' } };
  return { type: amount.test(name) ? 'integer' : 'string' };
}
