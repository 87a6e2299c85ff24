/**
 * Finds the function that is to blame for two steps, such as a read and the write that relies on it. It is
 * the one in which their stacks part: the frames above it only call it, and those below it send one step.
 */
import type { CallStack } from '../../../core/observe-requests.ts';
import {
  fileOf,
  isCallbackOf,
  isEnteredAgain,
  isOwn,
  isSameCall,
  isSameFunction,
  packageFramesOf,
  wayTo,
  type Frame,
  type Plumbing,
  type Sent,
} from './plumbing.ts';

export interface Deciding {
  /** The lines of the two steps, for a reader. Empty: unknown. */
  readonly first: string;
  readonly second: string;
  /** If the first line only calls a function of its file: the line there that sends the step. */
  readonly check?: string | undefined;
  /** The line to point at, if that is none of the two. */
  readonly handler?: string;
  /** They tell this mistake from others. They depend on the two stacks alone, and not on other routes. */
  readonly lines: readonly string[];
  /** From the handler of the route to the second step. */
  readonly way: readonly string[];
}

/** The frames of two stacks, without the callers that they share. */
interface Parting {
  readonly sides: readonly [CallStack, CallStack];
  readonly callers: CallStack;
  /** False: the steps are of two functions, such as a middleware and a handler. */
  readonly isInOneFunction: boolean;
}

/** @param handler the program's own function that has handled the request; empty: it has none */
export function decidingLines(first: Sent, second: Sent, plumbing: Plumbing, handler = ''): Deciding {
  const one = withoutEarlierStep(first.stack);
  const other = withoutEarlierStep(second.stack);
  const { sides, callers, isInOneFunction } = partingOf(beforeGap(one), beforeGap(other));
  const early = lineOfSide(sides[0], sides[1], callers);
  const late = lineOfSide(sides[1], sides[0], callers);
  if (early === undefined || late === undefined) return withoutParting(first, second, plumbing);
  const isAroundHandler = !isOwn(early) && (isOwn(late) || (!isInOneFunction && handler !== ''));
  const ofStore = isAroundHandler ? linesOfStore(one, other, isOwn(late) ? late.line : handler) : undefined;
  if (ofStore !== undefined) return ofStore;
  const parted = isInOneFunction ? sides.flatMap((side) => side.slice(-1)) : [];
  const frames = [early, late, ...parted.filter(({ owner }) => owner === late.owner)];
  // A user can change the call of `findOrCreate()`, but not the package.
  const caller = isInOneFunction && !frames.some(isOwn) ? callers.find(isOwn) : undefined;
  const lines = [...new Set([...frames, ...(caller === undefined ? [] : [caller])].map(({ line }) => line))];
  const hook = isOwn(early) || isOwn(late) ? undefined : linesOfHook(one, sides[1]);
  if (hook !== undefined) {
    const [read, write] = hook;
    const way = [one.find(isOwn), write].flatMap((frame) => frame?.line ?? []);
    return { first: read.line, second: write.line, lines, way };
  }
  if (caller !== undefined && !plumbing.isEntry(caller))
    return { first: caller.line, second: caller.line, lines, way: wayTo(caller, one, plumbing) };
  const asksFirst = aboveDriver(early, one, late, plumbing);
  const asksSecond = aboveDriver(late, other, late, plumbing);
  const check = checkBelow(asksFirst, one, plumbing)?.line;
  const way = wayTo(asksSecond, other, plumbing);
  return { first: asksFirst.line, second: asksSecond.line, check, lines, way };
}

/** A driver writes the request. An ORM and its helpers call each other, so a stack enters them many times. */
function onlySends({ owner }: Frame, stack: CallStack): boolean {
  return owner === stack[0]?.owner || isEnteredAgain(owner, stack);
}

/**
 * A callback goes on from the stack of the earlier step, so the stacks part deep in the packages that have
 * sent that step. The line that has called those packages counts then, unless all requests pass it.
 */
function aboveDriver(frame: Frame, stack: CallStack, late: Frame, plumbing: Plumbing): Frame {
  const caller = stack.find(isOwn);
  if (caller === undefined || isOwn(frame) || !onlySends(frame, stack)) return frame;
  return isCallbackOf(caller, late) || !plumbing.isEntry(caller) ? caller : frame;
}

/**
 * The two lines of a plugin that the program's ORM calls, and that asks that ORM for both steps. The
 * program's line does not name the plugin, so it would hide the mistake. Undefined: there is no such plugin.
 * @param lateSide the frames of the second step that the first lacks
 */
function linesOfHook(stack: CallStack, lateSide: CallStack): readonly [Frame, Frame] | undefined {
  if (!stack.some(isOwn)) return undefined;
  const packages = packageFramesOf(stack);
  const called = packages.at(-1)?.owner;
  const below = packages.findIndex(({ owner }) => owner === called);
  for (const read of packages.slice(below).filter((frame) => frame.owner !== called)) {
    const [start, ...inward] = lateSide.filter(({ owner }) => owner === read.owner).reverse();
    if (start === undefined || onlySends(read, stack) || isSameCall(read, start)) continue;
    if (isSameFunction(read, start) || isCallbackOf(read, start))
      return [read, inward.reduce((call, frame) => (isCallbackOf(call, frame) ? frame : call), start)];
  }
  return undefined;
}

/** The innermost frame that a line reaches without leaving its file, and without passing plumbing. */
function checkBelow(frame: Frame, stack: CallStack, plumbing: Plumbing): Frame | undefined {
  const below = stack.slice(0, stack.indexOf(frame));
  const end = below.findLastIndex((one) => fileOf(one) !== fileOf(frame) || plumbing.isWider(one, frame));
  return below.slice(end + 1).find(({ line }) => line !== frame.line);
}

/** A driver calls a callback from the function that sent the earlier step, so it has that step's stack. */
function withoutEarlierStep(stack: CallStack): CallStack {
  const again = stack.findIndex((frame, i) => i > 1 && isSameFunction(frame, stack[0]));
  return again < 0 || stack.slice(0, again).every(({ owner }) => owner === stack[0]?.owner)
    ? stack
    : stack.slice(0, again);
}

/** Only frames without a gap between them show which callers two stacks share. */
function beforeGap(stack: CallStack): CallStack {
  return stack.filter(({ isAfterGap }) => isAfterGap !== true);
}

function partingOf(one: CallStack, other: CallStack): Parting {
  let [i, j] = sharedIn(one, other) ?? [one.length - 1, other.length - 1];
  const isSameAt = (same: typeof isSameCall): boolean => {
    const frame = one[i];
    return frame !== undefined && same(frame, other[j]);
  };
  while (isSameAt(isSameCall)) [i, j] = [i - 1, j - 1];
  const sides = [one.slice(0, i + 1), other.slice(0, j + 1)] as const;
  const isInOneFunction = isSameAt(isSameFunction);
  return {
    sides: isInOneFunction ? sides : belowDispatch(...sides),
    callers: one.slice(i + 1),
    isInOneFunction,
  };
}

/**
 * The two places of one function whose callers are the same, as far as both stacks reach. Long stacks are cut
 * in a router, which repeats its lines. So the pair with the most callers wins.
 */
function sharedIn(one: CallStack, other: CallStack): readonly [number, number] | undefined {
  let best: { readonly at: readonly [number, number]; readonly callers: number } | undefined;
  for (const [i, frame] of one.entries())
    for (const [j, next] of other.entries()) {
      const callers = Math.min(one.length - i, other.length - j) - 1;
      if (!isSameFunction(frame, next) || callers < (best?.callers ?? 0)) continue;
      const hasSameCallers = one
        .slice(i + 1, i + 1 + callers)
        .every((caller, k) => isSameCall(caller, other[j + 1 + k]));
      if (hasSameCallers) best = { at: [i, j], callers };
    }
  return best?.at;
}

/** A router calls two different functions with one call. Only the frames below that call count. */
function belowDispatch(one: CallStack, other: CallStack): readonly [CallStack, CallStack] {
  for (const [i, frame] of one.entries()) {
    const j = other.findIndex((next) => isSameCall(frame, next));
    const callee = one[i - 1];
    if (j > 0 && callee !== undefined && !isSameFunction(callee, other[j - 1]))
      return [one.slice(0, i), other.slice(0, j)];
  }
  return [one, other];
}

/**
 * The outermost frame of a side, unless that only passes control on: to the callback of a transaction, or to
 * the next middleware.
 */
function lineOfSide(side: CallStack, beside: CallStack, callers: CallStack): Frame | undefined {
  const [outermost, ...inward] = side.toReversed();
  if (outermost === undefined) return undefined;
  let chosen = outermost;
  let isAfterRouter = false;
  for (const frame of inward) {
    const isAmong = (frames: CallStack): boolean => frames.some((one) => isSameFunction(frame, one));
    // A function that the other step passes, too, is plumbing.
    if (isAmong(beside.slice(0, -1))) continue;
    // A router calls each middleware, so it is both above and below the function in which the stacks part.
    if (isAmong(callers)) {
      isAfterRouter = true;
      continue;
    }
    const isOwnAfterPackage = isOwn(frame) && !isOwn(chosen);
    const isOfNewPackage = !isOwn(chosen) && !callers.some(({ owner }) => owner === frame.owner);
    const isNextMiddleware = isAfterRouter && (frame.owner === chosen.owner || isOfNewPackage);
    if (!isOwnAfterPackage && !isNextMiddleware && !isCallbackOf(chosen, frame)) continue;
    chosen = frame;
    isAfterRouter = false;
  }
  return chosen;
}

/**
 * A store of sessions reads before the handler and writes after it, by itself. That is one mistake, whatever
 * the handler. Undefined: no package asks one store for both steps.
 */
function linesOfStore(one: CallStack, other: CallStack, handler: string): Deciding | undefined {
  const at = one.findIndex((frame, i) => !isSameCall(frame, other[i]));
  const read = one[at];
  const write = other[at];
  if (read === undefined || write === undefined || isOwn(read) || fileOf(read) !== fileOf(write))
    return undefined;
  // An ORM also reads and writes in one file. But there, the handler itself asks for the write.
  const [reader, writer] = [one, other].map((stack) =>
    stack.slice(at).find(({ owner }) => owner !== read.owner),
  );
  if (reader === undefined || isOwn(reader) || reader.owner !== writer?.owner) return undefined;
  return {
    first: read.line,
    second: write.line,
    handler,
    lines: [read.line, write.line],
    way: [handler, write.line],
  };
}

/** One statement reads and writes, or one call sends both steps, or a stack is missing. */
function withoutParting(first: Sent, second: Sent, plumbing: Plumbing): Deciding {
  const early = plumbing.askerOf(first.stack);
  const late = plumbing.askerOf(second.stack);
  // Other routes may change what counts as plumbing, so the statements and their nearest callers count.
  const lines = [first, second].flatMap(({ facts, stack }) => [
    facts.kind === 'statement' ? facts.shape : facts.name,
    ...nearestCallersOf({ facts, stack }, plumbing),
  ]);
  return {
    first: early?.line ?? '',
    second: late?.line ?? '',
    lines: [...new Set(lines)],
    way: late === undefined ? [] : wayTo(late, second.stack, plumbing),
  };
}

/** The two innermost lines of the program's own, because the first may be in a helper. */
export function nearestCallersOf({ stack }: Sent, plumbing: Plumbing): readonly string[] {
  const own = stack.filter(isOwn).slice(0, 2);
  return (own.length > 0 ? own : [plumbing.askerOf(stack)]).flatMap((frame) => frame?.line ?? []);
}
