/** Replaces secrets by `${NAME}`. */
import { isError } from '../../../core/text/realms.ts';
import { envFilesRead, isLiteral } from '../../../sim/platform/env-files.ts';
import { shownPath } from '../input/shown-path.ts';
import { noteEnvironment } from './environment.ts';
import { isUnmistakable, lengthOf, type SecretFinder, type SecretMatch } from './finder.ts';
import { credentialsInField, mayBeHeader, type Credential } from './headers.ts';
import { literals, noteCredentials, ownFiles } from './literals.ts';
import { isOpaque } from './parts.ts';
import { hasSignatures, withoutSignatures } from './signatures.ts';
import { isSecret, pair, variableName } from './signs.ts';
import { currentFinder, unmaskableSecrets } from './sources.ts';

/** Code compares the values of these fields, and a weak password may equal one. */
const ownFields = new Set(
  `type kind property rule scenario hostNames hash checkpoints digest commit outcome level fault on wire mode
   switchedOff id past`.split(/\s+/),
);

const warned = new Set<string>();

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
 * A copy of a text or of plain data, without secrets. What runs again stays as it is, such as a plan or the
 * reference to a scenario. Nothing changes until code of the user was loaded, or a secret is known.
 */
export function masked<T>(data: T): T {
  return currentFinder() === null && ownFiles.all.size === 0 ? data : withoutSecrets(data);
}

/** The same in any command, for a text that is known to be the user's, such as a line of code. */
export function withoutSecrets<T>(data: T): T {
  const known = literals.all.size;
  const credentials: Credential[] = [];
  const copy = copyOf(data, credentials);
  noteCredentials(credentials);
  // A credential that a header has shown may also stand in a log line of the same run.
  return literals.all.size > known ? copyOf(data, []) : copy;
}

/** For an error in the definition of a scenario, which a test runner or `init` prints before any run. */
export function maskedBeforeRun(message: string): string {
  noteEnvironment();
  // It may quote a command or options, with a secret that comes from no variable.
  return withoutSecrets(message).replace(pair, (all, name: string, between: string, written: string) => {
    const value = written.replace(/^["']|["']$/g, '');
    const isHidden =
      isSecret(name, value) && !value.includes('$') && (isOpaque(value) || !/^-*key$/.test(name));
    return isHidden ? name + between + written.replace(value, maskOf({ name: variableName(name) })) : all;
  });
}

/** @param credentials collects those that headers have */
function copyOf<T>(data: T, credentials: Credential[]): T {
  const finder = currentFinder();
  const withoutKnown = (text: string, field = ''): string =>
    finder === null ? text : withMasks(text, secretsInField(finder, field, text));
  const inText = (given: string, field = ''): string => {
    const text = withoutSignatures(given);
    // A known secret has the better name. But it may be only a piece, as if two keys begin alike.
    const known = finder === null ? [] : secretsInField(finder, field, text);
    const found = credentialsInField(field, text).filter((one) => !known.some((match) => covers(match, one)));
    if (found.length === 0) return withMasks(text, known);
    credentials.push(...found);
    const rest = found.reduceRight(
      (all, one) => all.slice(0, one.at) + maskOf(one) + all.slice(one.at + one.text.length),
      text,
    );
    return withoutKnown(rest, field);
  };
  // A script that we have written builds its headers, and has no credential in them.
  return withTexts(data, (text, field) => (field === 'script' ? withoutKnown(text) : inText(text, field)));
}

/** For what a worker sends, because no other thread knows its signatures. */
export function maskedSignatures<T>(data: T): T {
  return hasSignatures() ? withTexts(data, withoutSignatures) : data;
}

/** A copy with changed texts, but for what runs again. */
function withTexts<T>(data: T, inText: (text: string, field?: string) => string): T {
  // Reports compare objects by identity, and the same text stands in many places.
  const copies = new Map<unknown, unknown>();
  const copy = (value: unknown, field: string): unknown => {
    if (
      typeof value === 'string' &&
      (field === 'script' || isOwnField(field, value) || mayBeHeader.test(field))
    )
      return inText(value, field);
    if (typeof value !== 'string' && !isMaskable(value, field)) return value;
    if (!copies.has(value)) {
      // Data may contain itself.
      copies.set(value, null);
      copies.set(value, typeof value === 'string' ? inText(value) : copyOfObject(value as object, field));
    }
    return copies.get(value);
  };
  const copyOfObject = (value: object, field: string): unknown => {
    if (Array.isArray(value)) return value.map((one, i) => copy(one, fieldAt(value, i, field)));
    if (value instanceof Map) return new Map(copy([...value], field) as [unknown, unknown][]);
    if (value instanceof Set) return new Set(copy([...value], field) as unknown[]);
    const keyOf = (key: string): string => (/^[a-z]+([A-Z][a-z]+)*$/.test(key) ? key : inText(key));
    return Object.fromEntries(Object.entries(value).map(([key, one]) => [keyOf(key), copy(one, key)]));
  };
  return copy(data, '') as T;
}

function covers(match: SecretMatch, { at, text }: Credential): boolean {
  return match.at <= at && at + text.length <= match.at + lengthOf(match);
}

/** The name of an item of a list. A header may be a pair, as in `['cookie', 'a=b']`. */
export function fieldAt(list: readonly unknown[], index: number, field: string): string {
  const [name] = list;
  return list.length === 2 && index === 1 && typeof name === 'string' && mayBeHeader.test(name)
    ? name
    : field;
}

function isMaskable(value: unknown, field: string): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if ((field === 'plan' && 'world' in value) || (field === 'ref' && 'exportName' in value)) return false;
  return /^\[object (Object|Array|Map|Set)\]$/.test(Object.prototype.toString.call(value));
}

/** Changes the error itself, so that it keeps its class and its code. */
export function maskedError(error: unknown): unknown {
  if (!isError(error)) return error;
  const own = { ...error, message: error.message, stack: error.stack };
  const copy = masked(own);
  return copy === own ? error : Object.assign(error, copy);
}

/** The warnings about secrets. Each is taken only once. */
export function takeSecretWarnings(): readonly string[] {
  const files = [...envFilesRead.all.keys()]
    .filter((file) => !isLiteral(file))
    .map((file) => shownPath(file))
    .sort();
  const ofFiles =
    `programs got the real values of ${files.join(', ')}. Reports show \${NAME} for those that look secret, and ` +
    'a set-up that got them is not cached. Give services() made-up values and hideEnvFiles: true. ' +
    'See node_modules/stormglass/docs/backends/scenario-by-hand.md#keep-secrets-out-of-reports';
  const warnings = [
    ...(files.length === 0 ? [] : [ofFiles]),
    ...unmaskableSecrets().map(
      ({ name, why }) =>
        `reports may show the secret in ${name}. It cannot be masked, because ${why}. If it is a real one, give the scenario a made-up value.`,
    ),
  ].filter((text) => !warned.has(text));
  for (const text of warnings) warned.add(text);
  return warnings;
}
