/** Finds the credentials in a recorded request or response. */
import { secrecyOf, isPassword } from '../../engine/secrets/secrecy.ts';
import { keyPrefix, pair, variableName } from '../../engine/secrets/signs.ts';
import { readingsOf } from '../../programs/services/journeys/encodings.ts';
import {
  fieldsOf,
  isJsonInBase64,
  parsed,
  withFields,
  type Field,
  type Message,
} from '../../programs/services/journeys/fields.ts';
import { secretsInTexts, textsOf } from '../../programs/services/journeys/in-texts.ts';
import { variableOf } from '../../programs/services/clients/signing.ts';
import { argumentsOf } from './operations.ts';

/** Such a field has the meaning of the one that holds it: `password: { new: … }`. */
const partOfOuter = /^(value|data|text|raw|plain\w*|new|old|current|confirm\w*|first|second)$/i;

/** The placeholders of its variables, such as `${PASSWORD}`. */
export function variablesIn(message: Message): readonly string[] {
  const whole = fieldsOf(message).flatMap(({ value }) => (variableOf(value) === undefined ? [] : value));
  const readings = textsOf(message).flatMap(readingsOf);
  return [...new Set([...whole, ...readings.flatMap((text) => text.match(/\$\{[A-Z_][A-Z\d_]*\}/g) ?? [])])];
}

/** `novaSenha` has the name `senha`, and `context` does not have `text`. */
export function hasNameAmong(field: string, names: readonly string[]): boolean {
  return names.some((name) => `_${variableName(field)}_`.includes(`_${variableName(name)}_`));
}

/** Those in its fields, and those inside its texts. Each has the name that says what it is. */
export function credentialsIn(message: Message, passwordNames: readonly string[] = []): readonly Field[] {
  const inFields: Field[] = [];
  const take = (field: Field): string => {
    inFields.push(field);
    return '';
  };
  const rest = withCredentials(message, take, passwordNames);
  return [...inFields, ...[...secretsInTexts(rest), ...passwordsInText(rest)].filter(isCredential)];
}

/** Replaces the fields that are credentials. @param passwordNames as in `Logins` */
export function withCredentials(
  message: Message,
  replace: (field: Field) => string,
  passwordNames: readonly string[] = [],
): Message {
  const args = argumentsOf({ request: message });
  return withFields(message, (field) => {
    const { names, label } = field;
    const outer = names.at(-2);
    const own = names.at(-1) ?? '';
    const others = [
      label,
      field.place !== 'path' && hasNameAmong(own, passwordNames) ? 'password' : undefined,
      outer === 'variables' ? args.get(own) : undefined,
      partOfOuter.test(own) && field.place !== 'path' ? outer : undefined,
    ];
    const named = others.flatMap((name) => (name === undefined ? [] : { ...field, names: [...names, name] }));
    const credential = [field, ...named].find(isCredential);
    return credential === undefined ? field.value : replace(credential);
  });
}

/** In a page, `password` mostly begins a piece of code. A request in plain text has no code. */
function passwordsInText(message: Message): readonly Field[] {
  const hasFields = fieldsOf(message).some(({ place, names }) => place === 'body' && names[0] !== '');
  const isPlainText = parsed(message.body) === undefined && !hasFields;
  if (message.target === '' || !isPlainText) return [];
  return [...message.body.matchAll(pair)]
    .map(([, name, , value]): Field => ({
      place: 'text',
      names: [name!],
      value: value!.replace(/^["']|["'>]+$/g, ''),
    }))
    .filter((one) => isPassword(one) && !one.value.startsWith('$'));
}

function isCredential(field: Field): boolean {
  const { value } = field;
  if (variableOf(value) !== undefined) return false;
  const isEncoded = keyPrefix.test(value) && isJsonInBase64(value);
  return secrecyOf(field, hasFields(value) ? 'json' : isEncoded ? 'base64' : 'none') === 'secret';
}

/** The walk goes on into such a value. */
function hasFields(value: string): boolean {
  return /^[[{]/.test(value) && /"\s*:/.test(value) && parsed(value) !== undefined;
}
