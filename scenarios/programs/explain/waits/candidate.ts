/** The finders of waits share ranks, the signs of health, and words for lines of code. */
import { causeWithId } from '../../../../core/text/causes.ts';
import type { Wait } from '../../../../reports/timeline/explanation.ts';
import type { CodeLine, OpenPromise, Origin } from '../../../../sim/programs/index.ts';
import { crashAfter, type Look } from './look.ts';

/** How telling a wait is, the most telling first. Healthy programs have those of the last rank, too. */
export const ranks = ['lost', 'holdsUp', 'leak', 'hangs', 'atCrash', 'unanswered', 'usual'] as const;

export interface Candidate extends Wait {
  readonly rank: (typeof ranks)[number];
  /** If its beginning is a step of the timeline: the words of that step, and the work that waits. */
  readonly began?: { readonly text: string; readonly cause: string } | undefined;
  /** No line of the program waits for it. */
  readonly isOfPackage?: boolean;
  /** Promises that nothing can settle, the oldest first. */
  readonly lost?: readonly OpenPromise[] | undefined;
}

/** A wait that is shorter than this has just begun. */
export const OLD_US = 1_000_000;

export function isOld(look: Look, { at }: { readonly at: number }): boolean {
  return look.now.at - at >= OLD_US;
}

/** A request follows the promise for its answer within this time. */
export const SENT_WITHIN_US = 100_000;

/** Whether the event of the violation brings the answer for which it waits. The look is taken before that. */
export function isAnsweredNow({ record: { steps }, requests, now }: Look, { process, at }: Origin): boolean {
  return requests.some(({ asker, sent, heard }) => {
    const afterUs = steps.at[sent]! - at;
    return asker === process.node && steps.seq[heard] === now.seq && afterUs >= 0 && afterUs < SENT_WITHIN_US;
  });
}

/** Whether the process that began it still runs. */
export function isAlive(look: Look, { process, seq }: Origin): boolean {
  return !process.hasEnded && crashAfter(look, process.node, seq) === undefined;
}

/** Whether the program does it by itself, not for a call, a check or a request. */
export function isBackground({ cause }: { readonly cause: string }): boolean {
  const { kind } = causeWithId(cause);
  return kind === 'boot' || kind === 'timer';
}

export function ownLine({ stack }: Origin): CodeLine | undefined {
  return stack.lines.find(({ isOwn }) => isOwn);
}

/** The program's own line if there is one, or else that of a package. */
export function bestLine(origin: Origin): CodeLine | undefined {
  return ownLine(origin) ?? origin.stack.lines[0];
}

/** `connect (pg-pool/index.js:196)`, or `rpc.ts:26` for a function without a name. */
export function functionAt({ place, name }: CodeLine): string {
  return name === '' ? place : `${name} (${place})`;
}

export function inFunction(line: CodeLine): string {
  return `${line.name === '' ? 'at' : 'in'} ${functionAt(line)}`;
}

/** Readers know their own files, so those need no name of a function. */
export function atLine(line: CodeLine): string {
  return line.isOwn ? `at ${line.place}` : inFunction(line);
}

export function beganAt({ process: { node }, seq, at }: Origin): Pick<Wait, 'node' | 'seq' | 'at'> {
  return { node, seq, at };
}

/** Groups of equal things. Each group keeps the order of `all`. */
export function folded<T>(
  all: readonly T[],
  keyOf: (one: T) => readonly unknown[],
): (readonly [T, ...T[]])[] {
  const groups = new Map<string, [T, ...T[]]>();
  for (const one of all) {
    const key = keyOf(one).join('\n');
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [one]);
    else group.push(one);
  }
  return [...groups.values()];
}
