/**
 * Caches transformed files between runs, next to the project's packages. An entry is valid for one path, text
 * and version of the transformer, and while the files whose types it used stay the same. Several workers may
 * write at once: entries appear atomically. If the folder is not writable, nothing is cached.
 */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolder } from '../../platform/cache-folder.ts';
import { realFolder } from '../../platform/real-paths.ts';
import { readSourceText } from '../../platform/source-map.ts';
import { readEntry, writeEntry } from './cache-entries.ts';
import type { Transformed } from './transform.ts';
import { transform, transformerText } from './transform.ts';
import { isTypeScript, keyOf, settingsText } from './typescript/tsconfig.ts';

/** An entry: a line of metadata, the transformed text, and the text with the source map. */
interface Known extends Omit<Transformed, 'code' | 'mapped'> {
  readonly sum: string;
  /** The length of the transformed text. */
  readonly length: number;
}

let transformer: string | undefined;
let folder: string | null | undefined;

/** @throws SyntaxError as `transform` does */
export function transformed(file: string, source: string, isModule: boolean): Transformed {
  folder ??= cacheFolder(realFolder());
  return cacheIn(folder, file, source, isModule);
}

export function cacheIn(folder: string | null, file: string, source: string, isModule: boolean): Transformed {
  const entry = folder === null ? null : join(folder, digest(`${keyOf(file)} ${isModule}`));
  const options = isTypeScript(file) ? settingsText(file) : '';
  const sumWith = (others: readonly string[]): string =>
    digest([(transformer ??= transformerText()), options, source, ...others.map(digestOfFile)].join('\n'));
  const known = entry === null ? null : read(entry, sumWith);
  if (known !== null) return known;
  const made = transform(file, source, isModule);
  const { code, mapped, ...about } = made;
  const sum = sumWith(made.read);
  if (entry !== null)
    writeEntry(
      entry,
      `${JSON.stringify({ sum, length: code.length, ...about } satisfies Known)}\n${code}${mapped}`,
    );
  return made;
}

function read(entry: string, sumWith: (others: readonly string[]) => string): Transformed | null {
  try {
    const text = readEntry(entry)?.toString();
    if (text === undefined) return null;
    const end = text.indexOf('\n');
    const { sum: found, length, ...about } = JSON.parse(text.slice(0, end)) as Known;
    const rest = text.slice(end + 1);
    return found === sumWith(about.read)
      ? { code: rest.slice(0, length), mapped: rest.slice(length), ...about }
      : null;
  } catch {
    return null;
  }
}

const digests = new Map<string, string>();

function digestOfFile(file: string): string {
  const known = digests.get(file) ?? (existsSync(file) ? digest(readSourceText(file) ?? '') : '');
  digests.set(file, known);
  return known;
}

function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 32);
}
