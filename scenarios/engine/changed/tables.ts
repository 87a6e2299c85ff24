/** Finds the tables that a changed file of SQL is about. */
import { nameOfTable } from '../../../core/text/shapes.ts';

const TOKEN = /--.*|\/\*[^]*?\*\/|'(?:[^']|'')*'|"[^"]*"|(\$\w*\$)[^]*?\1|\w+|\S/g;
const NAME = String.raw`(?:if (?:not )?exists )?(?:only )?((?:(?:\w+|"[^"]*") \. )?(?:\w+|"[^"]*"))`;
/** The statements that affect only the table that they name. A cascade or a list may reach others. */
const OF_TABLE = new RegExp(
  String.raw`^(?!(?:drop|truncate) .*(?:,|cascade))(?:` +
    [
      '(?:create (?:unlogged )?|alter |drop )table',
      'create (?:unique )?index .*?\\bon',
      '(?:create (?:or replace )?(?:constraint )?|alter |drop )(?:trigger|policy) .*?\\bon',
      'insert into|delete from|update|truncate(?: table)?',
    ].join('|') +
    `) ${NAME}`,
  'is',
);
const OTHER_TABLE = new RegExp(String.raw`\b(?:references|rename to|partition of|inherits \() ${NAME}`, 'gi');
const NO_EFFECT = /^(begin|commit|comment on .*)$/is;

/** Null: a changed statement may affect any table. */
export function changedTables(before: string, after: string): readonly string[] | null {
  const old = statementsOf(before);
  const now = statementsOf(after);
  const changed = [...old.filter((one) => !now.includes(one)), ...now.filter((one) => !old.includes(one))];
  // Only the order differs, or how often a statement comes.
  if (changed.length === 0 && old.join() !== now.join()) return null;
  const tables = new Set<string>();
  for (const statement of changed) {
    const own = OF_TABLE.exec(statement);
    if (own === null) return null;
    for (const [, name = ''] of [own, ...statement.matchAll(OTHER_TABLE)])
      tables.add(nameOfTable(name.replace(' . ', '.')));
  }
  return [...tables];
}

/** Without comments, and with one space between two tokens. */
function statementsOf(text: string): readonly string[] {
  const statements: string[][] = [[]];
  for (const [token] of text.matchAll(TOKEN))
    if (token === ';') statements.push([]);
    else if (!/^(--|\/\*)/.test(token)) statements.at(-1)?.push(token);
  return statements.map((tokens) => tokens.join(' ')).filter((one) => one !== '' && !NO_EFFECT.test(one));
}
