/**
 * Stacks as programs see them. Programs send them over networks and store them, so they contain only the
 * program's own frames, with paths as if the project were in `/app`. Node's frames and the real folder differ
 * between machines.
 */
import { existsSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { realFolder, restIn, slashed } from '../../platform/real-paths.ts';
import { isOwnCode } from '../checkout/own-code.ts';
import { originalOf } from '../checkout/prisma-runtime.ts';
import type { Project } from '../checkout/project.ts';
import { projectIn } from '../checkout/project.ts';
import { realSite } from '../engine/call-sites.ts';
import { nodeErrorMark } from '../engine/node-errors.ts';
import { currentGuest, runAs } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';

type Prepare = NonNullable<typeof Error.prepareStackTrace>;

/** Real paths, by the paths that programs have seen. */
const realPaths = new Map<string, string>();

/** `Error.prepareStackTrace` during an event. */
export const programStack: Prepare = (error, frames) => {
  let text = headOf(error);
  for (const { file, line, name } of framesOfProgram(frames))
    text += `\n    at ${name ?? '<anonymous>'} (${shown(file)}:${line})`;
  return text;
};

/** The first line, as Node writes it. */
function headOf(error: Error): string {
  const { name, code, message } = error as NodeJS.ErrnoException;
  return nodeErrorMark() in error ? `${name} [${code}]: ${message}` : Error.prototype.toString.call(error);
}

interface Frame {
  readonly file: string;
  readonly line: number | null;
  readonly name: string | null;
}

/** Removes the frames of Node and of this package. */
function framesOfProgram(sites: readonly NodeJS.CallSite[]): Frame[] {
  const frames = sites.map(realSite);
  // The kernel enters a program through `runAs`, so the frames after it are the world's. A stack of ten
  // frames may not reach that far.
  const enteredAt = frames.findIndex(
    (frame) => frame.getFunctionName() === runAs.name && isOwnCode(frame.getFileName() ?? ''),
  );
  return frames.slice(0, enteredAt < 0 ? frames.length : enteredAt).flatMap((frame) => {
    const file = slashed(frame.getFileName() ?? '');
    if (!isAbsolute(file) || isOwnCode(file)) return [];
    return { file: originalOf(file), line: frame.getLineNumber(), name: frame.getFunctionName() };
  });
}

/** `util.getCallSites` */
export function callSites(count: number): readonly object[] {
  return withStackOf(FRAMES + count, currentFrames)
    .slice(0, count)
    .map(({ file, line, name }) => ({
      functionName: name ?? '',
      scriptId: '0',
      scriptName: currentProject().mounts.shown(file),
      lineNumber: line,
      column: 1,
      columnNumber: 1,
    }));
}

function currentProject(): Project {
  return currentGuest()?.machine.project ?? projectIn(realFolder());
}

/** The path of a file in a stack. */
function shown(file: string): string {
  const { real, mounts } = currentProject();
  const at = file.lastIndexOf('/node_modules/');
  // The package manager decides which folder a package is in.
  const rest = restIn(file, real) ?? (at < 0 ? null : file.slice(at));
  const path = rest === null ? mounts.shown(file) : `/app${rest}`;
  realPaths.set(path, file);
  return path;
}

/** The same stack or message with the real paths of the program's files, for reports. */
export function realStack(stack: string): string {
  const mounts = currentGuest()?.machine.project.mounts;
  return stack.replace(
    /(?<=^|[\s('"])\/(?:app|workspace|links|node_modules|outside)\/(?:[^:()'"\n]+(?=[:)'"]|$)|\S+)/gm,
    (path) => realPaths.get(path) ?? mounts?.places(path).find((real) => existsSync(real)) ?? path,
  );
}

/** A real position without the folder of the project: `src/shop.ts:3`. */
export function inOwnFolder({ machine }: Guest, place: string): string {
  return restIn(place, machine.project.real)?.slice(1) ?? place;
}

/** The frames of such a stack: `at read (/home/me/shop.ts:3)`. */
export function framesIn(stack = ''): readonly string[] {
  return stack
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line.startsWith('at '));
}

/** The current position in the program's own files: `/home/me/shop.ts:3`; null: in a package. */
export function callerInProgram(): string | null {
  const [caller] = currentFrames();
  return caller !== undefined && isInOwnFile(caller) ? `${caller.file}:${caller.line}` : null;
}

/** The line of the program's own files that called a package; null: none did. */
export function lineInProgram(): string | null {
  const frame = withStackOf(FRAMES, currentFrames).find(isInOwnFile);
  return frame === undefined ? null : `${frame.file}:${frame.line}`;
}

/**
 * The line that called, short: `shop.ts:3`, or `pg/lib/client.js:80` with the line of the program that led
 * there. Null: only Node and this package are on the stack.
 */
export function placesOfCaller(guest: Guest): { place: string; ownPlace: string | null } | null {
  const frames = withStackOf(FRAMES, currentFrames);
  const [caller] = frames;
  if (caller === undefined) return null;
  const short = ({ file, line }: Frame): string =>
    `${inOwnFolder(guest, file)
      .split(/(?:^|\/)node_modules\//)
      .at(-1)!}:${line}`;
  const own = frames.find(isInOwnFile);
  return { place: short(caller), ownPlace: own === undefined || own === caller ? null : short(own) };
}

/**
 * The line that called, with the path that programs see: one of the program's own files, or else of a
 * package. Null: no program did.
 */
export function shownCaller(): string | null {
  if (currentGuest() === null) return null;
  const frames = withStackOf(FRAMES, currentFrames);
  const frame = frames.find(isInOwnFile) ?? frames[0];
  return frame === undefined ? null : `${shown(frame.file)}:${frame.line}`;
}

/** The line that called, as programs see it. Null unless it is in an installed package. */
export function callerInPackage(): string | null {
  if (currentGuest() === null) return null;
  const [frame] = withStackOf(FRAMES, currentFrames);
  return frame === undefined || isInOwnFile(frame) ? null : `${shown(frame.file)}:${frame.line}`;
}

/** Packages have many functions between the program's call and the socket. */
const FRAMES = 60;

/** @param make creates an error, whose stack will have this many frames */
export function withStackOf<T>(frames: number, make: () => T): T {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = frames;
  try {
    return make();
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

function currentFrames(): readonly Frame[] {
  const { prepareStackTrace } = Error;
  Error.prepareStackTrace = (_, sites) => framesOfProgram(sites);
  try {
    return new Error().stack as unknown as readonly Frame[];
  } finally {
    Error.prepareStackTrace = prepareStackTrace!;
  }
}

function isInOwnFile({ file }: Frame): boolean {
  return !file.includes('/node_modules/');
}
