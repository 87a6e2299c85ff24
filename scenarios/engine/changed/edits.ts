/** Says what has changed in a file, as far as its name and its two texts show that. */
import { shownPath } from '../input/shown-path.ts';
import { changedParts, partsOf, type Part } from './functions.ts';
import { CODE, SQL, type ChangedFile } from './git.ts';
import { changedTables } from './tables.ts';

export interface CodeEdit {
  readonly type: 'code';
  readonly file: string;
  readonly text: string;
  readonly parts: readonly Part[];
  readonly changed: readonly Part[];
}

export type Edit =
  | CodeEdit
  | { readonly type: 'schema'; readonly file: string; readonly tables: readonly string[] }
  /** A migration in code. Any of its words may be a table. */
  | { readonly type: 'migration'; readonly file: string; readonly words: ReadonlySet<string> }
  | { readonly type: 'other'; readonly file: string; readonly why: string };

const DOCUMENT =
  /\.(mdx?|rst|adoc|png|jpe?g|gif|webp|svg|ico|pdf|s?css)$|\/(LICEN[CS]E|README|CHANGELOG|NOTICE|AUTHORS|CODEOWNERS)(\.txt)?$/i;
const TEMPLATE = /(^|\/)(src|templates?|views?|prompts?|e?mails?)\/(.*\/)?(?!README)[^/]*\.mdx?$/i;
const MIGRATION = /(^|\/)(migrations?|migrate)\//i;
export const TEST = /\.(test|spec|e2e-spec)\.[cm]?[jt]sx?$|\/__tests__\//;

/** Null: the change has no effect on a program. */
export function editOf({ file, before, after }: ChangedFile): Edit | null {
  const other = (why: string): Edit => ({ type: 'other', file, why });
  if (DOCUMENT.test(file))
    return TEMPLATE.test(shownPath(file)) ? other('a program may read it as a template') : null;
  if (SQL.test(file)) {
    const tables = changedTables(before ?? '', after ?? '');
    if (tables === null) return other('a changed statement may affect any table');
    return tables.length === 0 ? null : { type: 'schema', file, tables };
  }
  if (!CODE.test(file)) return other('it is not code, and may affect any operation');
  const isMigration = MIGRATION.test(shownPath(file)) && !TEST.test(file);
  // A program may load all files of a folder, so no other file needs to change.
  if (after === null && !isMigration) return TEST.test(file) ? null : other('it was deleted or renamed');
  const old = partsOf(file, before ?? '');
  const parts = partsOf(file, after ?? '');
  if (old === null || parts === null) return other('one of its versions has a syntax error');
  const changed = changedParts(old, parts);
  if (changed.length === 0) return null;
  if (!isMigration) return { type: 'code', file, text: after ?? '', parts, changed };
  return { type: 'migration', file, words: new Set(`${before} ${after}`.toLowerCase().match(/\w+/g)) };
}
