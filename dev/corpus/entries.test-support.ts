/** Reads the entries of the corpus. README.md beside this file explains their fields. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';

export const root = join(import.meta.dirname, '../..');

const text = z.string().min(1);
const fields = z.strictObject({
  bug: text,
  undo: z.array(z.strictObject({ file: text, replace: text, with: z.string() })).min(1),
  guard: z.strictObject({ file: text, test: text }),
});

export interface Entry extends z.infer<typeof fields> {
  readonly name: string;
}

export const pathOfEntry = (name: string): string => `dev/corpus/entries/${name}.yaml`;

function readEntry(name: string): Entry {
  const parsed = fields.safeParse(parse(readFileSync(join(root, pathOfEntry(name)), 'utf8')));
  if (!parsed.success) throw new Error(`${pathOfEntry(name)} is no entry.\n${z.prettifyError(parsed.error)}`);
  return { name, ...parsed.data };
}

export const entries: readonly Entry[] = readdirSync(join(import.meta.dirname, 'entries')).map((file) =>
  readEntry(basename(file, '.yaml')),
);

export const reproNames = readdirSync(import.meta.dirname).filter((file) => file.endsWith('.json'));

/**
 * The sources that an entry changes, with its fix undone. The keys are absolute paths.
 * @throws Error if a text to replace does not occur exactly once
 */
export function undoneSources({ name, undo }: Pick<Entry, 'name' | 'undo'>): ReadonlyMap<string, string> {
  const sources = new Map<string, string>();
  for (const { file, replace, with: replacement } of undo) {
    const path = join(root, file);
    const source = sources.get(path) ?? (existsSync(path) ? readFileSync(path, 'utf8') : '');
    const parts = source.split(replace);
    if (parts.length !== 2)
      throw new Error(
        `${file} must contain this text once, but has it ${parts.length - 1} times:\n\n  ${replace}\n\n` +
          `The text belongs to the fix of a past bug. If you have moved or rewritten that code, change ` +
          `"undo" in ${pathOfEntry(name)}, so that it brings the same bug back into the new code.`,
      );
    sources.set(path, parts.join(replacement));
  }
  return sources;
}
