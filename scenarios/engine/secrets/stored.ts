/**
 * A plan may hold a secret: in the arguments of a call, or in the request that a fault waits for. Its repro
 * file has a mask there, and says where the replay finds the value.
 */
import { resolve } from 'node:path';
import type { MaskedSecret } from '../../../reports/result/repro.ts';
import { defined } from '../../../sim/defined.ts';
import { isEnvFile, isLiteral, noteEnvFile, readEnvText } from '../../../sim/platform/env-files.ts';
import { shownPath } from '../input/shown-path.ts';
import { isWhole, type SecretMatch } from './finder.ts';
import { formsIn, type SecretForm } from './forms.ts';
import { currentFinder, maskOf, secretsInField, withMasks } from './mask.ts';

/** The secrets of a text with masks, in the order of the masks. */
type Secrets = readonly MaskedSecret[];

/** @returns the data with masks, and the secrets of each changed text by its JSON pointer */
export function maskForStoring<T>(data: T): { readonly data: T; readonly masks?: Record<string, Secrets> } {
  const finder = currentFinder();
  if (finder === null) return { data };
  const masks: Record<string, Secrets> = {};
  const changed = mapTexts(data, '', '', (text, pointer, field) => {
    const found = secretsInField(finder, field, text);
    if (found.length > 0) masks[pointer] = found.map((_, i) => storedAs(text, found, i));
    return withMasks(text, found);
  });
  return Object.keys(masks).length === 0 ? { data } : { data: changed as T, masks };
}

/** A mask stays if this machine lacks its secret. Its programs then lack it, too. */
export function restored<T>(data: T, masks: Readonly<Record<string, Secrets>> | undefined): T {
  if (masks === undefined) return data;
  const files = new Set(Object.values(masks).flatMap((secrets) => secrets.map(({ file }) => file)));
  const forms = new Map([...files].map((file) => [file, formsOfFile(resolve(file))]));
  const restore = (text: string, stored: MaskedSecret): string => {
    const { file, name, form, at, from, to } = stored;
    const ofFile = defined(forms.get(file), 'the file of each mask was read');
    const secret = ofFile.find((one) => one.name === name && one.form === form);
    if (secret === undefined || !text.startsWith(maskOf(stored), at)) return text;
    return text.slice(0, at) + secret.text.slice(from, to) + text.slice(at + maskOf(stored).length);
  };
  return mapTexts(data, '', '', (text, pointer) => (masks[pointer] ?? []).reduceRight(restore, text)) as T;
}

function storedAs(text: string, all: readonly SecretMatch[], index: number): MaskedSecret {
  const found = defined(all[index], 'the index is that of a match');
  const { secret, from, to } = found;
  const at = withMasks(text.slice(0, found.at), all.slice(0, index)).length;
  const stored = { at, file: shownPath(secret.file), name: secret.name, form: secret.form };
  return isWhole(found) ? stored : { ...stored, from, to };
}

function formsOfFile(file: string): readonly SecretForm[] {
  const content = isEnvFile(file) || isLiteral(file) ? readEnvText(file) : null;
  noteEnvFile(file, content);
  return content === null ? [] : formsIn(file, content);
}

function mapTexts(
  value: unknown,
  pointer: string,
  field: string,
  change: (text: string, pointer: string, field: string) => string,
): unknown {
  if (typeof value === 'string') return change(value, pointer, field);
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((one, i) => mapTexts(one, `${pointer}/${i}`, field, change));
  const step = (key: string): string => `${pointer}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`;
  return Object.fromEntries(
    Object.entries(value).map(([key, one]) => [key, mapTexts(one, step(key), key, change)]),
  );
}
