/** Which line of a program, and which line of a package, do something. */
import { isAbsolute } from 'node:path';
import { restIn, slashed } from '../../platform/real-paths.ts';
import { isAwaitHelper, sourceLineOf } from '../../platform/source-lines.ts';
import { isOwnCode } from '../checkout/own-code.ts';
import { originalOf } from '../checkout/prisma-runtime.ts';
import { currentSites } from '../engine/stack-sites.ts';
import { runAs } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';

/** A frame in a file of the program or of a package. */
export interface Frame {
  /** `src/shop.ts:14`, `undici/lib/core/request.js:332`. */
  readonly line: string;
  /** The name of its package; empty: the file is the program's own. */
  readonly owner: string;
}

export interface Stack {
  /** The innermost first, up to the first one in the program's own files. */
  readonly frames: readonly Frame[];
  /** The function of JavaScript that the first frame has called: `Promise`, `then`. Empty: none. */
  readonly builtin: string;
  /** Whether a function of Node is between that frame and here. */
  readonly isInNode: boolean;
}

/**
 * Each frame costs time, and so does a second look. Most stacks reach the program or their end within a few
 * frames, but those inside a large package come in series.
 */
const [FEW, SOME] = [8, 24];
let firstLimit = FEW;
export const MANY = 60;
const PACKAGES = '/node_modules/';
const entries = new Set([runAs.name, 'runMicrotasks', 'processTicksAndRejections']);

/** @param above this function and those that it has called are left out */
export function currentStack(guest: Guest, above: (...args: never[]) => unknown = currentStack): Stack {
  const first = currentSites(firstLimit, above);
  const short = stackFrom(guest, first);
  const isEnough = short.isWhole || first.length < firstLimit;
  const stack = isEnough ? short : stackFrom(guest, currentSites(MANY, above));
  firstLimit = stack.depth > FEW ? SOME : FEW;
  return stack;
}

interface ReadStack extends Stack {
  readonly isWhole: boolean;
  /** The number of sites that it took. */
  readonly depth: number;
}

export function stackFrom(guest: Guest, sites: readonly NodeJS.CallSite[]): ReadStack {
  const stack = { frames: [] as Frame[], builtin: '', isInNode: false, isWhole: true, depth: 0 };
  for (const site of sites) {
    stack.depth += 1;
    const file = site.getFileName();
    const known = file == null ? null : fileAt(file);
    if (known !== null) {
      stack.frames.push(frameIn(guest, known, site.getLineNumber() ?? 0));
      if (known.owner === '') return stack;
      continue;
    }
    const name = site.getFunctionName() ?? '';
    if (entries.has(name)) return stack;
    if (stack.frames.length > 0) continue;
    if (file == null) stack.builtin = name;
    else if (!file.endsWith('promise_hooks')) stack.isInNode = true;
  }
  stack.isWhole = false;
  return stack;
}

/**
 * All frames of the program and its packages, and after them those that await the result.
 * @returns also whether a promise has resumed the outermost function that runs
 */
export function wholeStack(
  guest: Guest,
  sites: readonly NodeJS.CallSite[],
): { readonly frames: readonly Frame[]; readonly isResumed: boolean } {
  const frames: Frame[] = [];
  let entry: string | undefined;
  for (const site of sites) {
    if (entry !== undefined && !site.isAsync()) continue;
    const known = fileAt(site.getFileName() ?? '');
    if (known !== null) frames.push(frameIn(guest, known, site.getLineNumber() ?? 0));
    else if (isEntry(site)) entry ??= site.getFunctionName()!;
  }
  return { frames, isResumed: entry !== undefined && entry !== runAs.name };
}

/** A function of the program that a package has called. */
interface Callback {
  /** The callback's first line. */
  readonly start: string;
  /** The name of that package. */
  readonly caller: string;
  /** The line of the program that has called the package; empty: it is not on the stack. */
  readonly calledAt: string;
}

/** The innermost one. */
export function currentCallback(guest: Guest): Callback | null {
  let [start, caller] = ['', ''];
  for (const site of currentSites(MANY, currentCallback)) {
    if (isEntry(site)) break;
    const line = caller === '' ? site.getEnclosingLineNumber() : site.getLineNumber();
    const frame = frameAt(guest, site.getFileName() ?? '', line ?? 0);
    if (frame === null) continue;
    if (frame.owner === '' && caller !== '') return { start, caller, calledAt: frame.line };
    if (frame.owner === '') start = frame.line;
    else if (start !== '') caller ||= frame.owner;
  }
  return caller === '' ? null : { start, caller, calledAt: '' };
}

/** Null: the file is Node's or the simulator's. @param file a real path */
export function frameAt(guest: Guest, file: string, line: number): Frame | null {
  const known = fileAt(file);
  return known === null ? null : frameIn(guest, known, line);
}

/**
 * As `frameAt`, but it follows the source map of a file of the program. A package stays as installed. Null
 * also for what a compiler has put in place of `await`.
 */
export function sourceFrameAt(guest: Guest, file: string, line: number): Frame | null {
  const frame = frameAt(guest, file, line);
  if (frame === null || isAwaitHelper({ file, line })) return null;
  if (frame.owner !== '') return frame;
  const source = sourceLineOf({ file, line });
  return frameAt(guest, source.file, source.line);
}

/** Whether the function calls a program's callbacks. The frames after it are the world's. */
export function isEntry(site: NodeJS.CallSite): boolean {
  return entries.has(site.getFunctionName() ?? '');
}

/** Whether it belongs to a program or to one of its packages. @param file a real path */
export function isProgramFile(file: string): boolean {
  return fileAt(file) !== null;
}

/** The line in the program's own files; empty: none. */
export function placeIn(frames: readonly Frame[]): string {
  return frames.find(({ owner }) => owner === '')?.line ?? '';
}

/** The lines in the program's own files, the innermost first. */
export function ownLinesIn(frames: readonly Frame[]): readonly string[] {
  return frames.flatMap(({ owner, line }) => (owner === '' ? line : []));
}

/** The innermost line of the package that the program has called, or else of the one with the most frames. */
export function withinIn(frames: readonly Frame[]): string {
  const own = frames.findIndex(({ owner }) => owner === '');
  const countOf = (one: Frame): number => frames.filter(({ owner }) => owner === one.owner).length;
  const called = own < 0 ? frames.toSorted((a, b) => countOf(b) - countOf(a))[0] : frames[own - 1];
  return frames.find(({ owner }) => owner === called?.owner)?.line ?? '';
}

interface File {
  /** The path of a package's file begins at the package's name. */
  readonly path: string;
  readonly owner: string;
}
const files = new Map<string, File | null>();

function fileAt(name: string): File | null {
  let file = files.get(name);
  if (file === undefined) files.set(name, (file = classify(originalOf(slashed(name)))));
  return file;
}

function classify(real: string): File | null {
  if (!isAbsolute(real) || isOwnCode(real)) return null;
  const at = real.lastIndexOf(PACKAGES);
  if (at < 0) return { path: real, owner: '' };
  const path = real.slice(at + PACKAGES.length);
  return { path, owner: /^(@[^/]+\/)?[^/]+/.exec(path)![0] };
}

function frameIn({ machine: { project } }: Guest, { path, owner }: File, line: number): Frame {
  const shown = owner === '' ? (restIn(path, project.real)?.slice(1) ?? project.mounts.shown(path)) : path;
  return { line: `${shown}:${line}`, owner };
}
