/** Replaces the secrets of the env files that programs have read by `${NAME}`. */
import { byCodeUnit } from '../../../core/text/by-code-unit.ts';
import { isError } from '../../../core/text/realms.ts';
import { envFilesRead, isLiteral } from '../../../sim/platform/env-files.ts';
import { shownPath } from '../input/shown-path.ts';
import { isUnmistakable, lengthOf, SecretFinder, type SecretMatch } from './finder.ts';
import { formsIn } from './forms.ts';
import { serviceWords } from './parts.ts';

/** Code compares the values of these fields, and a weak password may equal one. */
const ownFields = new Set(
  `type kind property rule scenario hostNames hash checkpoints digest commit outcome level fault on wire mode
   switchedOff id past`.split(/\s+/),
);

let known: { readonly texts: readonly string[]; readonly finder: SecretFinder } | null = null;
let hasWarned = false;

/** Null: no env file was read. */
export function currentFinder(): SecretFinder | null {
  const files = envFilesRead.all;
  if (files.size === 0) return null;
  const texts = [...files.values(), ...serviceWords.all.keys()];
  if (known === null || texts.some((text, i) => text !== known?.texts[i])) {
    // Threads learn of files in different orders.
    const forms = [...files]
      .sort(([a], [b]) => byCodeUnit(a, b))
      .flatMap(([file, text]) => formsIn(file, text));
    known = { texts, finder: new SecretFinder(forms) };
  }
  return known.finder;
}

export function maskOf({ name }: { readonly name: string }): string {
  return `\${${name}}`;
}

export function withMasks(text: string, found: readonly SecretMatch[]): string {
  let [result, end] = ['', 0];
  for (const one of found) {
    result += text.slice(end, one.at) + maskOf(one.secret);
    end = one.at + lengthOf(one);
  }
  return result + text.slice(end);
}

/** A user's value may have a field with one of our names, so an unmistakable secret counts there, too. */
export function secretsInField(finder: SecretFinder, field: string, text: string): readonly SecretMatch[] {
  const found = finder.findIn(text);
  return isOwnField(field, text) ? found.filter(isUnmistakable) : found;
}

function isOwnField(field: string, text: string): boolean {
  return ownFields.has(field) && /^[a-z\d][\w.-]*$/.test(text);
}

/**
 * A copy of a text or of plain data, without secrets. Plans stay as they are, because they run again, and
 * so do the references to scenarios.
 */
export function masked<T>(data: T): T {
  const finder = currentFinder();
  if (finder === null) return data;
  // Reports compare objects by identity, and the same text stands in many places.
  const copies = new Map<unknown, unknown>();
  const inText = (text: string): string => withMasks(text, finder.findIn(text));
  const copy = (value: unknown, field: string): unknown => {
    if (typeof value === 'string' && isOwnField(field, value))
      return withMasks(value, secretsInField(finder, field, value));
    if (typeof value !== 'string' && !isMaskable(value, field)) return value;
    if (!copies.has(value)) {
      // Data may contain itself.
      copies.set(value, null);
      copies.set(value, typeof value === 'string' ? inText(value) : copyOfObject(value as object, field));
    }
    return copies.get(value);
  };
  const copyOfObject = (value: object, field: string): unknown => {
    if (Array.isArray(value)) return value.map((one) => copy(one, field));
    if (value instanceof Map) return new Map(copy([...value], field) as [unknown, unknown][]);
    if (value instanceof Set) return new Set(copy([...value], field) as unknown[]);
    const keyOf = (key: string): string => (/^[a-z]+([A-Z][a-z]+)*$/.test(key) ? key : inText(key));
    return Object.fromEntries(Object.entries(value).map(([key, one]) => [keyOf(key), copy(one, key)]));
  };
  return copy(data, '') as T;
}

function isMaskable(value: unknown, field: string): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if ((field === 'plan' && 'world' in value) || (field === 'ref' && 'exportName' in value)) return false;
  return /^\[object (Object|Array|Map|Set)\]$/.test(Object.prototype.toString.call(value));
}

/** Changes the error itself, so that it keeps its class and its code. */
export function maskedError(error: unknown): unknown {
  if (!isError(error) || currentFinder() === null) return error;
  return Object.assign(error, masked({ ...error, message: error.message, stack: error.stack }));
}

/** The warning that env files were read. Null if none was, and after it has been taken once. */
export function takeEnvWarning(): string | null {
  const files = [...envFilesRead.all.keys()]
    .filter((file) => !isLiteral(file))
    .map((file) => shownPath(file))
    .sort();
  if (hasWarned || files.length === 0) return null;
  hasWarned = true;
  return (
    `programs got the real values of ${files.join(', ')}. Reports show \${NAME} for those that look secret, but ` +
    'not for values derived from them, and a set-up that got them is not cached. Give services() made-up values ' +
    'and hideEnvFiles: true. See node_modules/stormglass/docs/backends/scenario-by-hand.md#keep-secrets-out-of-reports'
  );
}
