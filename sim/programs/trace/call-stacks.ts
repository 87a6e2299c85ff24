/**
 * Whole stacks of requests. They show the line that a helper such as `query()` hides.
 *
 * V8 forgets the callers of a function at its first `await`, and names only those that await it in turn. So
 * each promise keeps the stack on which it was made, and its handler goes on from there.
 */
import type { CallStack } from '../../../core/observe-requests.ts';
import { currentSites } from '../engine/stack-sites.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { isEntry, isProgramFile, sourceFrameAt } from './lines.ts';

type Frame = CallStack[number];
type Above = (...args: never[]) => unknown;

/** Most callbacks have few frames. A chain of middleware may have very many. */
const [FEW, MANY] = [16, 200];
/** A loop of `then` inherits without end. */
const FRAMES_MAX = 150;

/** By file, and then by position. V8 takes long to find a line. */
const framesOf = perBoot(() => new Map<string, Map<number, Frame | null>>());

/**
 * @param inherited the stack of the promise or the tick whose callback runs
 * @param above this function and those that it has called are left out
 */
export function wholeStack(
  guest: Guest,
  inherited: CallStack = [],
  above: Above = wholeStack,
  sites: readonly NodeJS.CallSite[] = callbackSites(above),
): CallStack {
  return withCallers(runningFrames(guest, sites), inherited);
}

/** The sites of the callback that now runs, and perhaps some more. */
export function callbackSites(above: Above): readonly NodeJS.CallSite[] {
  const few = currentSites(FEW, above);
  return few.length < FEW || few.some(isBeyondCallback) ? few : currentSites(MANY, above);
}

export function withCallers(current: CallStack, inherited: CallStack): CallStack {
  const outermost = current.at(-1);
  if (outermost === undefined) return inherited;
  const callers = isSameFunction(outermost, inherited[0]) ? inherited.slice(1) : inherited;
  return shortened([...current, ...callers]);
}

/** Each callback of a package adds the frames of one more step. They must not push out the program's line. */
function shortened(stack: CallStack): CallStack {
  if (stack.length <= FRAMES_MAX) return stack;
  const own = stack.findIndex(({ owner }) => owner === '');
  if (own < FRAMES_MAX) return stack.slice(0, FRAMES_MAX);
  // The frame before that line tells which package it has called.
  const kept = stack.slice(own - 1, own + 1).map((frame): Frame => ({ ...frame, isAfterGap: true }));
  return [...stack.slice(0, FRAMES_MAX), ...kept];
}

/** By the start of an asynchronous function: its latest `return`. No hook of V8 sees that line. */
const returnsOf = perBoot(() => new Map<string, Frame>());
const latestReturnsOf = perBoot(() => ({ lines: [] as readonly string[], atUs: 0 }));
const RETURNS_MAX = 4;

/** @param isLiteral it returns an object literal, which may be a reply, but is no lazy query */
export function noteReturn(guest: Guest, above: Above, isLiteral: boolean): void {
  const [frame] = runningFrames(guest, currentSites(1, above));
  if (frame === undefined) return;
  if (!isLiteral) returnsOf(guest).set(frame.start, frame);
  const latest = latestReturnsOf(guest);
  latest.lines = [frame.line, ...latestReturns(guest)].slice(0, RETURNS_MAX);
  latest.atUs = guest.clockUs;
}

/** The `return` statements that asynchronous functions have reached at this instant, the last one first. */
export function latestReturns(guest: Guest): readonly string[] {
  const { lines, atUs } = latestReturnsOf(guest);
  return atUs === guest.clockUs ? lines : [];
}

/**
 * An asynchronous function may return a lazy query, which then runs for the function's promise. That promise
 * was made at the head of the function, so its stack moves on to the `return`.
 */
export function atReturn(guest: Guest, stack: CallStack): CallStack {
  const frame = returnsOf(guest).get(stack[0]?.start ?? '');
  return frame === undefined ? stack : stack.with(0, frame);
}

function isBeyondCallback(site: NodeJS.CallSite): boolean {
  return site.isAsync() || isEntry(site);
}

function runningFrames(guest: Guest, sites: readonly NodeJS.CallSite[]): CallStack {
  const frames: Frame[] = [];
  for (const site of sites) {
    const file = site.getFileName() ?? '';
    const isOfProgram = isProgramFile(file);
    if (isOfProgram ? site.isAsync() : isBeyondCallback(site)) break;
    const frame = isOfProgram ? frameOf(guest, file, site) : null;
    if (frame !== null) frames.push(frame);
  }
  return frames;
}

function frameOf(guest: Guest, file: string, site: NodeJS.CallSite): Frame | null {
  const files = framesOf(guest);
  const known = files.get(file) ?? new Map<number, Frame | null>();
  const position = site.getPosition();
  if (!known.has(position)) {
    const frame = sourceFrameAt(guest, file, site.getLineNumber() ?? 0);
    const head = sourceFrameAt(guest, file, site.getEnclosingLineNumber() ?? 0);
    const start = `${head?.line}:${site.getEnclosingColumnNumber()}`;
    files.set(file, known.set(position, frame && { ...frame, column: site.getColumnNumber() ?? 0, start }));
  }
  return known.get(position) ?? null;
}

function isSameFunction(frame: Frame, other: Frame | undefined): boolean {
  return frame.start === other?.start;
}
