/**
 * Tells plumbing from the code that asks for a statement. Statements of many shapes pass a driver, an ORM, a
 * helper such as `query()`, and a router. Few pass the line that decides what is sent.
 */
import type { CallStack, RequestFacts } from '../../../core/observe-requests.ts';

export type Frame = CallStack[number];

/** A request that a program has sent. */
export interface Sent {
  readonly facts: RequestFacts;
  /** Empty if it is not known. */
  readonly stack: CallStack;
}

/** A line that so many shapes pass, and nearly all of the run, only hands the request over. */
const ENTRY = { shapesLeast: 3, share: 0.8 };
const WAY_MAX = 3;
/** A call may span so many lines before its callback begins. */
const CALLBACK_LINES_MAX = 2;

export class Plumbing {
  readonly #shapesAt = new Map<string, Set<string>>();
  readonly #shapes = new Set<string>();
  /** For each call, the functions that it has led to. */
  readonly #calleesAt = new Map<string, Set<string>>();

  /** The lines of the program that call an ORM. */
  readonly #ormCalls = new Set<string>();

  /** @param all the evidence */
  constructor(all: Iterable<Sent>) {
    for (const { facts, stack } of all) {
      if (stack.length === 0 || facts.routine !== undefined) continue;
      const shape = coarseShapeOf(facts);
      this.#shapes.add(shape);
      const ormCall = ormCallIn(stack);
      if (ormCall !== undefined) this.#ormCalls.add(ormCall.line);
      for (const [i, frame] of stack.entries()) {
        this.#shapesAt.getOrInsertComputed(frame.line, () => new Set()).add(shape);
        if (i > 0)
          this.#calleesAt.getOrInsertComputed(callOf(frame), () => new Set()).add(stack[i - 1]!.start);
      }
    }
  }

  /**
   * The frame that has asked for the request: one of the program's own, unless that is only its entry.
   * Undefined: it has none of those, and nothing tells its packages apart.
   */
  askerOf(stack: CallStack): Frame | undefined {
    const own = this.#mostSpecific(stack.filter(isOwn));
    if (own !== undefined && !this.isEntry(own)) return own;
    const isToldApart = new Set(stack.map((frame) => this.#countAt(frame))).size > 1;
    const any = isToldApart ? this.#mostSpecific(stack) : undefined;
    return own === undefined || (any !== undefined && this.#countAt(any) < this.#countAt(own)) ? any : own;
  }

  /** The asker's line. If that has sent the request itself, it may be a helper, so its caller follows. */
  askingLinesOf(stack: CallStack): readonly string[] {
    const asker = this.askerOf(stack);
    if (asker === undefined) return [];
    const [sender, ...callers] = stack.filter(isOwn);
    const caller = callers.find(({ line }) => line !== asker.line);
    const mayBeHelper = asker === sender && caller !== undefined && !this.isWider(caller, asker);
    return mayBeHelper ? [asker.line, caller.line] : [asker.line];
  }

  /** Whether this call leads to several functions, as that of a wrapper around each handler does. */
  isDispatch(frame: Frame): boolean {
    return (this.#calleesAt.get(callOf(frame))?.size ?? 0) > 1;
  }

  /** One call of an ORM may send all statements of a small run, by its hooks. It is no entry for that. */
  isEntry(frame: Frame): boolean {
    if (this.#ormCalls.has(frame.line)) return false;
    return this.#countAt(frame) >= Math.max(ENTRY.shapesLeast, ENTRY.share * this.#shapes.size);
  }

  /** Whether statements of more shapes pass this frame than the other. */
  isWider(frame: Frame, other: Frame): boolean {
    return this.#countAt(frame) > this.#countAt(other);
  }

  /** Among equals, the outer package wins, because it called the other. Within it, the inner line does. */
  #mostSpecific(frames: CallStack): Frame | undefined {
    const fewest = Math.min(...frames.map((frame) => this.#countAt(frame)));
    const from = frames.findIndex((frame) => this.#countAt(frame) === fewest);
    const end = frames.findIndex((frame, i) => i > from && this.#countAt(frame) > fewest);
    const equals = frames.slice(from, end < 0 ? undefined : end);
    const outermost = end < 0 ? equals[0] : equals.at(-1);
    return equals.find(({ owner }) => owner === outermost?.owner);
  }

  #countAt({ line }: Frame): number {
    return this.#shapesAt.get(line)?.size ?? 0;
  }
}

/** The program's innermost line, if the package that it calls asks the driver itself, and runs hooks. */
function ormCallIn(stack: CallStack): Frame | undefined {
  const packages = packageFramesOf(stack);
  const aboveDriver = packages.find(({ owner }) => owner !== packages[0]?.owner)?.owner;
  const isCalled = aboveDriver !== undefined && aboveDriver === packages.at(-1)?.owner;
  return isCalled && isEnteredAgain(aboveDriver, stack) ? stack[packages.length] : undefined;
}

/** The frames of packages between a request and the innermost line of the program. */
export function packageFramesOf(stack: CallStack): CallStack {
  const own = stack.findIndex(isOwn);
  return own < 0 ? stack : stack.slice(0, own);
}

/** Whether those frames leave this package, and come back to it. */
export function isEnteredAgain(owner: string, stack: CallStack): boolean {
  const isEntered = (frame: Frame, i: number): boolean =>
    frame.owner === owner && stack[i + 1]?.owner !== owner;
  return packageFramesOf(stack).filter(isEntered).length > 1;
}

function callOf({ line, column }: Frame): string {
  return `${line}:${column}`;
}

/** One line may update other columns for each caller, and is no plumbing for that. */
function coarseShapeOf({ name, shape, touches = [] }: RequestFacts): string {
  const [table] = touches;
  return table === undefined ? shape : `${name} ${table.name}`;
}

export function isOwn({ owner }: Frame): boolean {
  return owner === '';
}

export function isSameFunction(frame: Frame, other: Frame | undefined): boolean {
  return frame.start === other?.start;
}

export function isSameCall(frame: Frame, other: Frame | undefined): boolean {
  return frame.line === other?.line && frame.column === other.column;
}

/** Whether the function of a frame is written inside a call. */
export function isCallbackOf(call: Frame, frame: Frame): boolean {
  const [, file, line] = /^(.*):(\d+):\d+$/.exec(frame.start) ?? [];
  const linesApart = Number(line) - Number(call.line.slice(fileOf(call).length + 1));
  return (
    file === fileOf(call) &&
    linesApart >= 0 &&
    linesApart <= CALLBACK_LINES_MAX &&
    !isSameFunction(call, frame)
  );
}

export function fileOf({ line }: Frame): string {
  return line.slice(0, line.lastIndexOf(':'));
}

/** The lines from the handler of the route to this frame: the handler, the frame's caller, and the frame. */
export function wayTo(frame: Frame, stack: CallStack, plumbing: Plumbing): readonly string[] {
  const outward = stack.slice(stack.indexOf(frame));
  // A router passes its own lines again for each middleware.
  const router = outward.find(
    (one) => one !== frame && outward.filter((other) => isSameCall(one, other)).length > 1,
  );
  const end = outward.findIndex(
    (one) => one === router || (one.owner === router?.owner && one.owner !== frame.owner),
  );
  const handled = end < 0 ? outward : outward.slice(0, end);
  // A package below the frame is plumbing above it, too, as the one that runs a transaction.
  const below = stack.slice(0, stack.indexOf(frame)).map(({ owner }) => owner);
  const tells = handled.some(isOwn)
    ? isOwn
    : ({ owner }: Frame): boolean => owner === frame.owner || (end >= 0 && !below.includes(owner));
  // The line that takes a callback says nothing beside the callback's own line.
  const telling = handled.filter(
    (one, i) => i === 0 || (tells(one) && !plumbing.isDispatch(one) && !isCallbackOf(one, handled[i - 1]!)),
  );
  const lines = [...new Set(telling.map(({ line }) => line))].reverse();
  return lines.length <= WAY_MAX ? lines : [...lines.slice(0, 1), ...lines.slice(1 - WAY_MAX)];
}
