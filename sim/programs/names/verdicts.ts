/**
 * Decides which names of Node a program finds. A name that no table lists is absent, so what Node adds cannot
 * reach a run before somebody has checked it.
 */
import type { SeenNode } from '../program/seen-node.ts';
import { globals } from './globals.ts';
import { aliases, modules, refusedModules, streamClasses } from './modules.ts';

/** Names, separated by white space. `Z_*` stands for all names that begin so. */
interface Names {
  /** These names touch no clock, random numbers, disk, network or thread. */
  readonly pure?: string;
  /** These names reach such things only through the program's `Guest`. */
  readonly simulated?: string;
  /** A call is refused by name. */
  readonly refused?: string;
  /** Not simulated, and left out: packages look for these, and do without them. */
  readonly absent?: string;
}

/** The names of Node 20, and under 22, 24 and 26 those that the newest release of that version has added. */
export interface NamesByVersion extends Names {
  readonly 22?: Names;
  readonly 24?: Names;
  readonly 26?: Names;
}

export interface Verdict {
  readonly kind: keyof Names;
  /** The major version of Node from which on programs see it. */
  readonly since: number;
}

const kinds = ['pure', 'simulated', 'refused', 'absent'] as const;
const parsed = new Map<NamesByVersion, ReadonlyMap<string, Verdict>>();

/** @param holder a module, or `globalThis` */
export function verdictsOf(holder: string): ReadonlyMap<string, Verdict> {
  const checked = holder === 'globalThis' ? globals : modules[aliases[holder] ?? holder];
  if (checked === undefined) return new Map();
  let verdicts = parsed.get(checked);
  if (verdicts === undefined) parsed.set(checked, (verdicts = parse(checked)));
  return verdicts;
}

/** Undefined: nobody has checked it. */
export function verdictOf(holder: string, name: string): Verdict | undefined {
  const verdicts = verdictsOf(holder);
  return verdicts.get(name) ?? verdicts.get(name.replace(/_.*/, '_*')) ?? verdicts.get('*');
}

export function isVisible(verdict: Verdict | undefined, seen: SeenNode): boolean {
  return verdict !== undefined && verdict.kind !== 'absent' && verdict.since <= seen.major;
}

/** All modules that somebody has checked. */
export const moduleNames: readonly string[] = [modules, aliases, streamClasses, refusedModules]
  .flatMap((table) => Object.keys(table))
  .sort();

/** @param name without `node:` */
export function isCheckedModule(name: string): boolean {
  return moduleNames.includes(name);
}

export function wordsIn(text = ''): readonly string[] {
  return text.match(/\S+/g) ?? [];
}

function parse(checked: NamesByVersion): ReadonlyMap<string, Verdict> {
  const versions = [
    [20, checked],
    ...([22, 24, 26] as const).map((since) => [since, checked[since]] as const),
  ] as const;
  return new Map(
    versions.flatMap(([since, names]) =>
      kinds.flatMap((kind) => wordsIn(names?.[kind]).map((name) => [name, { kind, since }] as const)),
    ),
  );
}
