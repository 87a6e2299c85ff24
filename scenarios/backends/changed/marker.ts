/** For `run --changed`: instruments the functions of changed files, to record which operations run each. */
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';
import { bisectRight, greatest } from 'd3-array';
import { withoutBom } from '../../../core/text/plain-text.ts';
import { isOwnCode, MARK, markWith, type Marking } from '../../../sim/programs/index.ts';
import { isIn, slashed } from '../../../sim/platform/real-paths.ts';
import { unrecorded } from '../../../sim/platform/real-reads.ts';
import { mapUrlIn, sourceMapAt, readSourceText, type SourceMap } from '../../../sim/platform/source-map.ts';
import type { Mark, Watch } from '../../programs/schedule/selection.ts';
import { shownPath } from '../../engine/input/shown-path.ts';
import type { CodeEdit } from './edits.ts';
import type { Loads } from './effects.ts';
import { partAt, partsOf, type Part } from './functions.ts';
import { CODE } from './git.ts';
import { beginWork, currentWork, START } from './work.ts';

/** Gives the part of a changed file that a position of a loaded text was made from. */
type Origin = (offset: number) => Part | undefined;

export class Marker implements Watch, Marking, Loads {
  readonly numbers = new Map<Part, number>();
  readonly byServices = new Set<string>();
  readonly byScenario = new Set<string>();
  readonly bySetUp = new Set<string>();
  readonly asData = new Set<string>();
  readonly stale = new Map<string, string>();
  readonly #edits: ReadonlyMap<string, CodeEdit>;
  readonly #ignored: readonly string[];
  /** By each loaded file that was built: whether it has a source map. */
  readonly #built = new Map<string, boolean>();
  /** The files that services have run. */
  readonly #loaded = new Set<string>();
  readonly #skipped = new Map<string, string>();
  readonly #marks = new Map<string, Mark & { readonly functions: Set<number> }>();

  /** @param ignored as in `Changes` */
  constructor(edits: readonly CodeEdit[], ignored: readonly string[]) {
    this.#edits = new Map(edits.map((edit) => [edit.file, edit]));
    this.#ignored = ignored;
  }

  readonly around = <T>(run: () => T): T => {
    this.#marks.clear();
    beginWork(START);
    return markWith(this, run);
  };

  get marks(): readonly Mark[] {
    return [...this.#marks.values()];
  }

  get withoutMap(): string | undefined {
    const [file] = [...this.#built].find(([, hasMap]) => !hasMap) ?? [];
    return file && shownPath(file);
  }

  read(file: string): void {
    this.asData.add(slashed(file));
  }

  /** For a source that no map lists: a built file that may have its old code. */
  olderBuildOf(source: string, isNamed: boolean): string | undefined {
    const built = [...this.#built.keys()].filter((file) => this.byServices.has(file));
    const nameOf = (file: string): string => basename(file).replace(CODE, '');
    const unmapped = built.filter((file) => this.#built.get(file) === false);
    const ofName = unmapped.filter((file) => nameOf(file) === nameOf(source));
    // Generated code, such as a client of a database, is no build of the program.
    const isAllBuilt = [...this.#loaded].every((file) => this.#built.has(file));
    if (!isAllBuilt) return undefined;
    const candidates = ofName.length > 0 ? ofName : isNamed ? built : unmapped;
    // A compiler may write only the files that differ, so the newest one tells when it ran.
    const newest = greatest(candidates, changedAtMs);
    return newest !== undefined && changedAtMs(newest) < changedAtMs(source) ? shownPath(newest) : undefined;
  }

  ran(id: number, cause: string | undefined, loop: string | undefined): void {
    const work = currentWork();
    const key = `${work}\n${cause}\n${loop}`;
    const mark = this.#marks.get(key) ?? { work, cause, loop, functions: new Set<number>() };
    this.#marks.set(key, mark);
    mark.functions.add(id);
  }

  skipped(file: string, source: string): void {
    this.#skipped.set(file, source);
  }

  /** Call it after the runs. @param ofSetUp the files that the jobs of the set-up have read */
  finish(ofSetUp: readonly string[]): void {
    for (const [file, source] of this.#skipped) this.#originsOf(file, source, this.byScenario);
    for (const file of ofSetUp.filter((one) => CODE.test(one) && !isOwnCode(one)))
      this.#originsOf(file, readSourceText(file) ?? '', this.bySetUp);
  }

  textOf(file: string, given: string): string {
    const source = withoutBom(given);
    this.#loaded.add(withoutQuery(file));
    const origins = this.#originsOf(file, source, this.byServices);
    if (origins.length === 0) return given;
    const numbersOf = ({ statements }: Part): readonly number[] => {
      const parts = new Set(statements.flatMap((at) => origins.flatMap((origin) => origin(at) ?? [])));
      for (const part of parts) if (!this.numbers.has(part)) this.numbers.set(part, this.numbers.size);
      return [...parts].flatMap((part) => this.numbers.get(part) ?? []);
    };
    return withMarks(source, partsOf(withoutQuery(file), source) ?? [], numbersOf);
  }

  /** @param sources gets the file, and those that it was compiled from */
  #originsOf(loaded: string, text: string, sources: Set<string>): readonly Origin[] {
    const file = withoutQuery(loaded);
    const url = mapUrlIn(text);
    // No run depends on these reads.
    const map = url === undefined ? null : unrecorded(() => sourceMapAt(url, file));
    for (const source of [file, ...(map?.sources ?? [])]) sources.add(slashed(source));
    if (map !== null || this.#ignored.some((one) => isIn(file, one))) this.#built.set(file, map !== null);
    const own = this.#edits.get(file);
    const itself: Origin[] = own?.text === text ? [(at) => partAt(own.parts.slice(1), at)] : [];
    return map === null ? itself : [...itself, ...this.#throughMap(file, text, map)];
  }

  #throughMap(file: string, text: string, map: SourceMap): readonly Origin[] {
    const edits = map.sources.flatMap((source, i) => {
      const edit = this.#edits.get(slashed(source));
      if (edit === undefined) return [];
      // A map may lack the texts of its sources. They then come from the disk, and only the time tells.
      const isStale =
        edit.text !== map.sourcesContent[i] || (!map.hasTexts && changedAtMs(edit.file) > changedAtMs(file));
      if (isStale) this.stale.set(edit.file, shownPath(file));
      return isStale ? [] : [edit];
    });
    if (edits.length === 0) return [];
    const traced = new TraceMap(map);
    const lines = lineStartsOf(text);
    return edits.map(({ file: wanted, text: original, parts }) => {
      const originalLines = lineStartsOf(original);
      const functions = parts.slice(1);
      return (at) => {
        const line = bisectRight(lines, at);
        const found = originalPositionFor(traced, { line, column: at - lines[line - 1]! });
        if (found.source === null || slashed(found.source) !== wanted) return undefined;
        return partAt(functions, (originalLines[found.line - 1] ?? Infinity) + found.column);
      };
    });
  }
}

function withMarks(
  text: string,
  parts: readonly Part[],
  numbersOf: (part: Part) => readonly number[],
): string {
  const additions = parts.flatMap((part): (readonly [offset: number, added: string])[] => {
    const { start, end } = part.body;
    // A program may send the text of a function to a thread, where the name is unknown.
    const calls = numbersOf(part).map((id) => `typeof ${MARK} === 'function' && ${MARK}(${id})`);
    if (calls.length === 0) return [];
    if (end === undefined) return [[start, `;${calls.join()};`]];
    return [
      [start, `(${calls.join()}, `],
      [end, ')'],
    ];
  });
  additions.sort(([a], [b]) => a - b);
  const pieces = additions.map(([at, added], i) => text.slice(additions[i - 1]?.[0] ?? 0, at) + added);
  return pieces.join('') + text.slice(additions.at(-1)?.[0] ?? 0);
}

/** Hooks may add one. */
function withoutQuery(file: string): string {
  return file.replace(/\?[^/]*$/, '');
}

function changedAtMs(file: string): number {
  return statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}

function lineStartsOf(text: string): readonly number[] {
  return [0, ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1)];
}
