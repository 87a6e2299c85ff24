/** Decides what a change selects. In doubt, it selects all. */
import { ANY_TABLE, type Actor, type Usage } from '../author/selection.ts';
import { shownPath } from '../input/shown-path.ts';
import { TEST, type CodeEdit, type Edit } from './edits.ts';
import type { Part } from './functions.ts';

/** Who has loaded which files. A compiled file stands for its sources, too. */
export interface Loads {
  /** The functions that were found in the loaded code. */
  readonly numbers: ReadonlyMap<Part, number>;
  readonly byServices: ReadonlySet<string>;
  /** By clients and stubs, and as stand-ins. */
  readonly byScenario: ReadonlySet<string>;
  readonly bySetUp: ReadonlySet<string>;
  /** By source: a loaded file that was compiled from an older version of it. */
  readonly stale: ReadonlyMap<string, string>;
  /** A loaded file that was built, and has no source map. */
  readonly withoutMap?: string | undefined;
}

export interface Facts {
  readonly loads: Loads;
  readonly usages: readonly Usage[];
  /** The files that the scenario names, directly or through others. */
  readonly named: ReadonlySet<string>;
}

export type Effect = { readonly change: string } & (
  | { readonly type: 'all'; readonly why: string }
  | { readonly type: 'some'; readonly why: string; readonly actors: readonly string[] }
  /** `isLoaded`: a fault may still lead there. */
  | { readonly type: 'unreached'; readonly isLoaded: boolean }
);

const CONFIGURATION = /([./]config|rc)\.[cm]?[jt]s$/;

export function selectsAll(file: string, why: string): Effect {
  return { type: 'all', change: shownPath(file), why };
}

export function effectsOf(edit: Edit, facts: Facts): readonly Effect[] {
  const actors = facts.usages.flatMap((usage) => usage.actors);
  switch (edit.type) {
    case 'other':
      return [selectsAll(edit.file, edit.why)];
    case 'schema':
      return edit.tables.map((table) => ofTable(edit.file, table, actors));
    case 'migration': {
      const tables = [...new Set(actors.flatMap((one) => one.tables))].filter((one) => edit.words.has(one));
      if (tables.length === 0) return [selectsAll(edit.file, 'the tables of this migration are not known')];
      return tables.map((table) => ofTable(edit.file, table, actors));
    }
    case 'code':
      return ofCode(edit, facts);
  }
}

function ofTable(file: string, table: string, all: readonly Actor[]): Effect {
  const change = `${shownPath(file)}, table ${table}`;
  const actors = namesOf(all.filter(({ tables }) => tables.includes(table) || tables.includes(ANY_TABLE)));
  if (actors.length === 0) return { type: 'unreached', change, isLoaded: true };
  return { type: 'some', change, why: 'used by', actors };
}

function ofCode(edit: CodeEdit, facts: Facts): readonly Effect[] {
  const { file, parts, changed } = edit;
  const { byScenario, byServices, stale } = facts.loads;
  const all = (why: string): readonly Effect[] => [selectsAll(file, why)];
  if (byScenario.has(file)) return all('a client or a stub loads it');
  if (!byServices.has(file)) {
    if (TEST.test(file)) return [];
    const why = whyUnloadedMatters(edit, facts);
    return why === null ? [{ type: 'unreached', change: shownPath(file), isLoaded: false }] : all(why);
  }
  if (stale.has(file)) return all(`it is newer than ${stale.get(file)}. Build the project, and run again`);
  if (changed[0] === parts[0]) return all('its module-level code has changed');
  return changed.map((part) => ofFunction(part, edit, facts));
}

function whyUnloadedMatters({ file, text }: CodeEdit, { loads, named }: Facts): string | null {
  if (loads.bySetUp.has(file)) return 'the set-up loads it';
  if (named.has(file)) return 'the scenario may use it';
  if (CONFIGURATION.test(file)) return 'it is a configuration';
  if (/\bconst\s+enum\b/.test(text)) return 'a compiler copies its const enum into other files';
  if (loads.withoutMap !== undefined)
    return `it may be a source of ${loads.withoutMap}, which has no source map`;
  return null;
}

function ofFunction(part: Part, { file, parts }: CodeEdit, { loads, usages }: Facts): Effect {
  const change = `${shownPath(file)}:${part.line}${part.name === '' ? '' : ` ${part.name}()`}`;
  const all = (why: string): Effect => ({ type: 'all', change, why });
  const id = loads.numbers.get(part);
  if (id === undefined) return all('it was not found in the compiled code');
  if (usages.some(({ atStart }) => atStart.has(id))) return all('it runs when a program starts');
  const ofFile = parts.flatMap((one) => loads.numbers.get(one) ?? []);
  const running = ({ actors }: Usage, ids: readonly number[]): readonly Actor[] =>
    actors.filter(({ functions }) => ids.some((one) => functions.has(one)));
  const seen = usages.filter(({ ran }) => ran.has(id));
  if (seen.some((usage) => running(usage, [id]).length === 0)) return all('it runs outside any operation');
  const actors = namesOf(usages.flatMap((usage) => running(usage, seen.includes(usage) ? [id] : ofFile)));
  const byFile = seen.length === 0 ? 'never ran; its file is run by' : 'it or its file is run by';
  const why = seen.length === usages.length ? 'run by' : byFile;
  if (actors.length > 0) return { type: 'some', change, why, actors };
  return loads.bySetUp.has(file) ? all('the set-up loads it') : { type: 'unreached', change, isLoaded: true };
}

function namesOf(actors: readonly Actor[]): readonly string[] {
  return [...new Set(actors.map(({ name }) => name))];
}
