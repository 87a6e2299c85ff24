/**
 * A plan may hold a secret: in the arguments of a call, or in the request that a fault waits for. Its repro
 * file has a mask there, and says where the replay finds the value.
 */
import type { MaskedSecret } from '../../../reports/result/repro.ts';
import { defined } from '../../../core/assert.ts';
import { isWhole, type SecretFinder, type SecretMatch } from './finder.ts';
import { credentialsInField, type Credential } from './headers.ts';
import { noteCredentials } from './literals.ts';
import { fieldAt, maskOf, secretsInField, withMasks } from './mask.ts';
import { currentFinder, pathOfSource, takeSecret } from './sources.ts';

/** The secrets of a text with masks, in the order of the masks. */
type Secrets = readonly MaskedSecret[];

/** @returns the data with masks, and the secrets of each changed text by its JSON pointer */
export function maskForStoring<T>(data: T): { readonly data: T; readonly masks?: Record<string, Secrets> } {
  const finder = finderFor(data);
  if (finder === null) return { data };
  const masks: Record<string, Secrets> = {};
  const changed = mapTexts(data, '', '', (text, pointer, field) => {
    const found = secretsInField(finder, field, text);
    if (found.length > 0) masks[pointer] = found.map((_, i) => storedAs(text, found, i));
    return withMasks(text, found);
  });
  return Object.keys(masks).length === 0 ? { data } : { data: changed as T, masks };
}

/** Knows the credentials in the headers of this data, too. */
export function finderFor(data: unknown): SecretFinder | null {
  const credentials: Credential[] = [];
  mapTexts(data, '', '', (text, _, field) => {
    credentials.push(...credentialsInField(field, text));
    return text;
  });
  noteCredentials(credentials);
  return currentFinder();
}

/** @param onMissing hears of each secret that this machine lacks. Its mask stays */
export function restored<T>(
  data: T,
  masks: Readonly<Record<string, Secrets>> | undefined,
  onMissing: (secret: MaskedSecret) => void,
): T {
  if (masks === undefined) return data;
  const known = new Map<string, string | undefined>();
  const restore = (text: string, stored: MaskedSecret): string => {
    const { file, name, form, at, from, to } = stored;
    if (!text.startsWith(maskOf(stored), at)) return text;
    const key = JSON.stringify([file, name, form]);
    if (!known.has(key)) known.set(key, takeSecret(stored, '.'));
    const secret = known.get(key);
    if (secret === undefined) onMissing(stored);
    return secret === undefined
      ? text
      : text.slice(0, at) + secret.slice(from, to) + text.slice(at + maskOf(stored).length);
  };
  return mapTexts(data, '', '', (text, pointer) => (masks[pointer] ?? []).reduceRight(restore, text)) as T;
}

function storedAs(text: string, all: readonly SecretMatch[], index: number): MaskedSecret {
  const found = defined(all[index], 'the index is that of a match');
  const { secret, from, to } = found;
  const at = withMasks(text.slice(0, found.at), all.slice(0, index)).length;
  const stored = { at, file: pathOfSource(secret.file), name: secret.name, form: secret.form };
  return isWhole(found) ? stored : { ...stored, from, to };
}

function mapTexts(
  value: unknown,
  pointer: string,
  field: string,
  change: (text: string, pointer: string, field: string) => string,
): unknown {
  if (typeof value === 'string') return change(value, pointer, field);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value))
    return value.map((one, i) => mapTexts(one, `${pointer}/${i}`, fieldAt(value, i, field), change));
  const step = (key: string): string => `${pointer}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`;
  return Object.fromEntries(
    Object.entries(value).map(([key, one]) => [key, mapTexts(one, step(key), key, change)]),
  );
}
