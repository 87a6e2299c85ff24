/** Which lines of packages tell a reader something about what a program does. */
import { isOwnCode } from '../checkout/own-code.ts';
import { currentSites } from '../engine/stack-sites.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import type { Frame } from './lines.ts';
import { frameAt, isProgramFile, MANY, stackFrom, wholeStack, withinIn } from './lines.ts';
import type { Origin } from './notes.ts';

export type PackageLines = Pick<Origin, 'within' | 'callers' | 'wrapper'>;

const CALLERS_MAX = 3;

/** The packages that the program's own files import. A reader knows these, and not their dependencies. */
const imported = perBoot(() => new Set<string>());

/** The files of Stormglass that the program has loaded, such as those of `stormglass/host`. */
const filesOfCore = perBoot(() => new Set<string>());

/** `parent` and `target` are real paths. */
export function noteImport(guest: Guest, parent: string, target: string): void {
  if (isOwnCode(target)) filesOfCore(guest).add(target);
  if (frameAt(guest, parent, 0)?.owner !== '') return;
  const owner = frameAt(guest, target, 0)?.owner;
  if (owner) imported(guest).add(owner);
}

/**
 * Whether a replica or a client of Stormglass's core calls Node right now. Its files and timers explain no
 * mistake of the program that runs it.
 */
export function isWorkOfCore(guest: Guest): boolean {
  const ofCore = filesOfCore(guest);
  if (ofCore.size === 0) return false;
  const files = currentSites(MANY, isWorkOfCore).map((site) => site.getFileName() ?? '');
  return ofCore.has(files.find((file) => ofCore.has(file) || isProgramFile(file)) ?? '');
}

/**
 * @param above this function and those that it has called are left out
 * @returns also the frames of `currentStack`
 */
export function currentLines(
  guest: Guest,
  above: (...args: never[]) => unknown = currentLines,
): { readonly frames: readonly Frame[]; readonly lines: PackageLines } {
  const sites = currentSites(MANY, above);
  const { frames, isResumed } = wholeStack(guest, sites);
  return { frames: stackFrom(guest, sites).frames, lines: linesIn(frames, imported(guest), isResumed) };
}

function linesIn(frames: readonly Frame[], known: ReadonlySet<string>, isResumed: boolean): PackageLines {
  // A router passes its own lines again for each middleware, and has no part in what they do.
  const routers = frames.filter(({ line }, i) => frames.findIndex((one) => one.line === line) < i);
  const tells = ({ owner }: Frame): boolean =>
    known.has(owner) && !routers.some((one) => one.owner === owner);
  const own = frames.findIndex(({ owner }) => owner === '');
  const inner = own < 0 ? frames : frames.slice(0, own);
  const outermost = inner.findLast(tells)?.owner;
  const [within = withinIn(frames), ...callers] = inner.flatMap(({ owner, line }) =>
    owner === outermost ? line : [],
  );
  const outer = own < 0 ? [] : frames.slice(own);
  const at = outer.findIndex(({ owner }) => owner !== '');
  // A package that only passes an event on is no wrapper.
  const wraps =
    at > 0 && tells(outer[at]!) && (isResumed || outer.slice(at).some(({ owner }) => owner === ''));
  return {
    within,
    ...(callers.length > 0 && { callers: callers.slice(0, CALLERS_MAX) }),
    ...(wraps && { wrapper: outer[at]!.line }),
  };
}
