/** For `run --changed`: decides which race and fault tests a change can affect. In doubt, it selects all. */
import { formatChangedPart } from '../../../reports/result/selection.ts';
import { ANY_TABLE, type Actor, type Usage } from '../../programs/schedule/selection.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import { TEST, type CodeEdit, type Edit } from './edits.ts';
import type { Part } from './functions.ts';
import type { SchemaChange } from './tables.ts';

/** Who has loaded which files. A compiled file stands for its sources, too. */
export interface Loads {
  /** The functions that were found in the loaded code. */
  readonly numbers: ReadonlyMap<Part, number>;
  readonly byServices: ReadonlySet<string>;
  /** By clients and stubs, and as stand-ins. */
  readonly byScenario: ReadonlySet<string>;
  readonly bySetUp: ReadonlySet<string>;
  /** By programs, with the functions of `node:fs`. */
  readonly asData: ReadonlySet<string>;
  /** By source: a loaded file that was compiled from an older version of it. */
  readonly stale: ReadonlyMap<string, string>;
  /** For a source that no map lists: a built file that may have its old code. */
  olderBuildOf(source: string, isNamed: boolean): string | undefined;
  /** A loaded file that was built, and has no source map. */
  readonly withoutMap?: string | undefined;
}

export interface Facts {
  readonly loads: Loads;
  readonly usages: readonly Usage[];
  /** The files that the scenario names, directly or through others. */
  readonly named: ReadonlySet<string>;
  /** The same for the code that services have loaded. */
  isNamedByServices(file: string): boolean;
  /** Whether the scenario fills a database from it, now or in the old commit. */
  isSchema(file: string): boolean;
  /** A job of the set-up only starts the server. So it loads all files, and runs what each start runs. */
  readonly isServerInSetUp: boolean;
  /** Null: the old schema is not available. */
  schemaChange(): SchemaChange | null;
}

export type Effect = { readonly change: string } & (
  | { readonly type: 'all'; readonly why: string }
  /** The programs would run the old code. */
  | { readonly type: 'stale'; readonly why: string }
  | { readonly type: 'some'; readonly why: string; readonly actors: readonly string[] }
  /** `isLoaded`: a fault may still lead there. */
  | { readonly type: 'unreached'; readonly isLoaded: boolean }
);

const CONFIGURATION = /([./]config|rc)\.[cm]?[jt]s$/;

export function selectsAll(file: string, why: string): Effect {
  return { type: 'all', change: shownPath(file), why };
}

export function effectsOf(edit: Edit, facts: Facts): readonly Effect[] {
  const { file } = edit;
  const { loads } = facts;
  const all = (why: string): readonly Effect[] => [selectsAll(file, why)];
  if (edit.type === 'other') return all(edit.why);
  const build = edit.type === 'code' ? staleBuildOf(file, facts) : undefined;
  if (build !== undefined)
    return [
      {
        type: 'stale',
        change: shownPath(file),
        why: `it is newer than ${build}. Build the project, and run again`,
      },
    ];
  if (loads.byScenario.has(file)) return all('a client or a stub loads it');
  if (edit.type === 'code' && loads.byServices.has(file)) {
    const mayChangeData = loads.bySetUp.has(file) && !facts.isServerInSetUp;
    return [...ofLoaded(edit, facts), ...(mayChangeData ? ofSchema(file, facts) : [])];
  }
  if (TEST.test(file)) return [];
  if (loads.asData.has(file)) return all('a program reads it');
  if (facts.isNamedByServices(file))
    return all('a program mentions its name, so it may load it later, or have a copy of it');
  if (loads.bySetUp.has(file) || facts.isSchema(file)) return ofSchema(file, facts);
  const why = whyUnloadedMatters(edit, facts);
  return why === null ? [{ type: 'unreached', change: shownPath(file), isLoaded: false }] : all(why);
}

function staleBuildOf(file: string, { loads, isNamedByServices }: Facts): string | undefined {
  const isLoaded = [loads.byServices, loads.byScenario, loads.bySetUp].some((files) => files.has(file));
  if (isLoaded || TEST.test(file)) return loads.stale.get(file);
  return loads.olderBuildOf(file, isNamedByServices(file));
}

function ofSchema(file: string, { usages, schemaChange }: Facts): readonly Effect[] {
  const found = schemaChange();
  if (found === null) return [selectsAll(file, 'the set-up uses it, and the old schema is not available')];
  if ('why' in found) return [selectsAll(file, found.why)];
  const all = usages.flatMap((usage) => usage.actors);
  return found.tables.map(({ name, isNew }): Effect => {
    const change = `${shownPath(file)}, table ${name}`;
    const actors = namesOf(all.filter(({ tables }) => tables.includes(name) || tables.includes(ANY_TABLE)));
    if (isNew && actors.length === 0) return { type: 'unreached', change, isLoaded: true };
    const isUsed = isNew || all.some(({ tables }) => tables.includes(name));
    return isUsed
      ? { type: 'some', change, why: 'used by', actors }
      : { type: 'all', change, why: 'no operation used it when run alone, but two concurrent ones may' };
  });
}

function ofLoaded(edit: CodeEdit, facts: Facts): readonly Effect[] {
  const { file, parts, changed } = edit;
  if (changed[0] === parts[0]) return [selectsAll(file, 'its module-level code has changed')];
  return changed.map((part) => ofFunction(part, file, facts));
}

function whyUnloadedMatters(edit: Edit, { loads, named }: Facts): string | null {
  if (named.has(edit.file)) return 'the scenario may use it';
  if (edit.type !== 'code') return null;
  if (CONFIGURATION.test(edit.file)) return 'it is a configuration file';
  // It may be global, so that no file imports it.
  if (/\bconst\s+enum\b/.test(edit.text)) return 'a compiler copies its const enum into other files';
  if (loads.withoutMap !== undefined)
    return `it may be a source of ${loads.withoutMap}, which has no source map`;
  return null;
}

function ofFunction(part: Part, file: string, { loads, usages }: Facts): Effect {
  const change = formatChangedPart(shownPath(file), part.line, part.name);
  const all = (why: string): Effect => ({ type: 'all', change, why });
  const id = loads.numbers.get(part);
  if (id === undefined) return all('it was not found in the compiled code');
  if (usages.some(({ atStart }) => atStart.has(id))) return all('it runs when a program starts');
  const seen = usages.filter(({ ran }) => ran.has(id));
  if (seen.length === 0)
    return all('no operation ran it without faults, but a race or a fault may lead there');
  const running = ({ actors }: Usage): readonly Actor[] =>
    actors.filter(({ functions }) => functions.has(id));
  if (seen.some((usage) => running(usage).length === 0)) return all('it runs outside any operation');
  // An experiment whose own run never came there cannot tell which of its operations may.
  const actors = namesOf(usages.flatMap((usage) => (seen.includes(usage) ? running(usage) : usage.actors)));
  return { type: 'some', change, why: seen.length === usages.length ? 'run by' : 'may be run by', actors };
}

function namesOf(actors: readonly Actor[]): readonly string[] {
  return [...new Set(actors.map(({ name }) => name))];
}
