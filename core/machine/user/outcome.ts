/**
 * What a command did when the leader ran it, and its text in the log.
 *
 * The log keeps thousands of entries in memory. As objects, an outcome would be a dozen of them for the
 * garbage collector to move, so it stays one string of JSON until it is applied.
 */
import type { RegisterValue, Stored, Writes } from '../registers/registers.ts';
import type { FunctionAnswer } from './execute.ts';
import type { Reads } from './reads.ts';

export interface CommandOutcome {
  /** The version of the machine that the group ran. */
  readonly version: number;
  readonly timeMs: number;
  readonly reads: Reads;
  readonly writes: Writes;
  readonly answer: FunctionAnswer;
  /** These two only tell people what the command was. */
  readonly args: string | undefined;
  readonly seed: number;
}

/** A write without a value removes its key. */
type Write = readonly [key: string, value?: RegisterValue, isJson?: boolean];
type Written = [
  version: number,
  timeMs: number,
  Reads,
  readonly Write[],
  FunctionAnswer,
  seed: number,
  args: string | null,
];

export function outcomeText({ version, timeMs, reads, writes, answer, seed, args }: CommandOutcome): string {
  const listed: Write[] = [];
  writes.forEach((stored, key) => listed.push(stored === null ? [key] : [key, stored.value, stored.isJson]));
  return JSON.stringify([version, timeMs, reads, listed, answer, seed, args ?? null] satisfies Written);
}

export function outcomeIn(text: string): CommandOutcome {
  const [version, timeMs, reads, listed, answer, seed, args] = JSON.parse(text) as Written;
  const writes = new Map<string, Stored | null>();
  for (const [key, value, isJson = false] of listed)
    writes.set(key, value === undefined ? null : { value, isJson });
  return { version, timeMs, reads, writes, answer, seed, args: args ?? undefined };
}
