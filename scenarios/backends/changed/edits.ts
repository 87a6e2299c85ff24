/** For `run --changed`: classifies the change of one file, from its name and its old and new text. */
import { shownPath } from '../../engine/input/shown-path.ts';
import { changedParts, partsOf, type Part } from './functions.ts';
import { CODE, SQL, type ChangedFile } from './git.ts';

export interface CodeEdit {
  readonly type: 'code';
  readonly file: string;
  readonly text: string;
  readonly parts: readonly Part[];
  readonly changed: readonly Part[];
}

export type Edit =
  | CodeEdit
  | { readonly type: 'sql'; readonly file: string }
  | { readonly type: 'other'; readonly file: string; readonly why: string };

const DOCUMENT =
  /\.(mdx?|rst|adoc|png|jpe?g|gif|webp|svg|ico|pdf|s?css)$|\/(LICEN[CS]E|README|CHANGELOG|NOTICE|AUTHORS|CODEOWNERS)(\.txt)?$/i;
const TEMPLATE = /(^|\/)(src|templates?|views?|prompts?|e?mails?)\/(.*\/)?(?!README)[^/]*\.mdx?$/i;
const MIGRATION = /(^|\/)(migrations?|migrate)\//i;
const SQL_TOKEN = /--.*|\/\*[^]*?\*\/|'(?:[^']|'')*'|"[^"]*"|(\$\w*\$)[^]*?\1|\w+|\S/g;
export const TEST = /\.(test|spec|e2e-spec)\.[cm]?[jt]sx?$|\/__tests__\//;

/** Null: the change has no effect on a program. */
export function editOf({ file, before, after }: ChangedFile): Edit | null {
  const other = (why: string): Edit => ({ type: 'other', file, why });
  if (DOCUMENT.test(file))
    return TEMPLATE.test(shownPath(file)) ? other('a program may read it as a template') : null;
  if (SQL.test(file)) return tokensOf(before) === tokensOf(after) ? null : { type: 'sql', file };
  if (!CODE.test(file)) return other('it is not code, and may affect any operation');
  // A program may load all files of a folder, so no other file needs to change.
  if (after === null) return TEST.test(file) ? null : other('it was deleted or renamed');
  const old = partsOf(file, before ?? '');
  const parts = partsOf(file, after);
  if (old === null || parts === null) return other('one of its versions has a syntax error');
  const changed = changedParts(old, parts);
  return changed.length === 0 ? null : { type: 'code', file, text: after, parts, changed };
}

/** Whether it may pay to run the old set-up. That takes seconds, and without it a change selects more. */
export function mayNeedOldSchema(files: readonly ChangedFile[]): boolean {
  const others = files.filter(({ file }) => !DOCUMENT.test(file)).map(({ file }) => file);
  return (
    others.every((file) => CODE.test(file) || SQL.test(file)) &&
    others.some((file) => SQL.test(file) || MIGRATION.test(shownPath(file)))
  );
}

/** Without comments, and with one space between two tokens. */
function tokensOf(sql: string | null): string {
  return (sql?.match(SQL_TOKEN) ?? []).filter((token) => !/^(--|\/\*)/.test(token)).join(' ');
}
