/** Reads the fields of a class that describes a request, with the decorators of class-validator. */
import { itemsAfter, itemsAt, outline, quotedWords } from './brackets.ts';
import { distinctFields, objectOf, optionalFields, type Field, type Schema } from './code-route.ts';
import type { Code, Definitions } from './definitions.ts';
import { choicesIn, maxDepth, numberSchema, textSchema, validatorFields } from './validator-fields.ts';

const property = /\b(\w+)([?!]?)(?:: ([^;=\n]+)(=?)| (=) )[^;\n]*/g;
const formats = [
  [/@IsEmail\(/, 'email'],
  [/@IsUUID\(/, 'uuid'],
  [/@IsUrl\(/, 'uri'],
  [/@Is(Date|DateString|ISO8601)\(/, 'date-time'],
] as const;

/** @param name of a class, or of a schema from which one is made */
export function classFields(name: string, from: string, definitions: Definitions, depth = 0): Field[] {
  const code = depth > maxDepth ? undefined : definitions.of(name, from);
  if (code === undefined) return [];
  const { file, text } = code;
  if (!/^[\w ]*\bclass /.test(text)) return validatorFields(code, definitions, depth);
  const open = outline(text).indexOf('{');
  const body = itemsAt(text, open).join();
  let end = 0;
  const own = [...outline(body).matchAll(property)].map((match): Field => {
    const [whole, field = '', mark, type = '', typedDefault, plainDefault] = match;
    const decorators = body.slice(end, match.index);
    end = match.index + whole.length;
    const isOptional = mark === '?' || /@(IsOptional|ValidateIf)\(/.test(decorators);
    return {
      name: field,
      isRequired: !isOptional && !typedDefault && !plainDefault,
      schema: schemaOf(type.trim(), { file, text: decorators }, definitions, depth),
    };
  });
  return distinctFields([...inherited({ file, text: text.slice(0, open) }, definitions, depth), ...own]);
}

/** `extends Base`, `extends PartialType(OmitType(Base, ['id']))`, `extends createZodDto(schema)` */
function inherited({ file, text }: Code, definitions: Definitions, depth: number): Field[] {
  const base = /\bextends\s(.*)/s.exec(text)?.[1] ?? '';
  const listed = quotedWords(base);
  const fields = (base.match(/(?<!['"])\b\w+\b(?!\()/g) ?? [])
    .flatMap((name) => classFields(name, file, definitions, depth + 1))
    .filter(({ name }) => listed.includes(name) === base.includes('PickType('));
  return base.includes('PartialType(') ? optionalFields(fields) : fields;
}

function schemaOf(type: string, decorators: Code, definitions: Definitions, depth: number): Schema {
  const { file, text } = decorators;
  const name = /^(?:Array<)?(\w*)/.exec(type)![1]!;
  if (/\[\]|^Array</.test(type))
    return { type: 'array', items: schemaOf(name, decorators, definitions, depth) };
  if (name === 'number' || /@Is(Int|Number)\(/.test(text))
    return numberSchema(itemsAfter(text, /@Min\(/)[0] ?? '', itemsAfter(text, /@Max\(/)[0] ?? '');
  if (name === 'boolean' || text.includes('@IsBoolean(')) return { type: 'boolean' };
  if (/^(object|Record)$/.test(name) || /@(IsObject|ValidateNested)\(/.test(text))
    return objectOf(classFields(name, file, definitions, depth + 1));
  const [choices = type] = itemsAfter(text, /@Is(In|Enum)\(/);
  const [least = '', most = ''] = itemsAfter(text, /@Length\(/);
  return textSchema({
    choices: choicesIn({ file, text: choices === 'string' ? '' : choices }, definitions),
    format: formats.find(([sign]) => sign.test(text))?.[1],
    least: itemsAfter(text, /@MinLength\(/)[0] ?? least,
    most: itemsAfter(text, /@MaxLength\(/)[0] ?? most,
  });
}
