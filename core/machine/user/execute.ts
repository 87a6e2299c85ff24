/** Runs one function of a user's machine, and returns what it has done. It changes nothing itself. */
import { defined } from '../../assert.ts';
import type { FunctionOutcome } from '../../observe.ts';
import { isPromise } from '../../text/realms.ts';
import type { Refusal } from '../answer.ts';
import { mixInteger } from '../digest.ts';
import type { Stored, Writes } from '../registers/registers.ts';
import type { LogEntry, StateMachine } from './definition.ts';
import { fromOptionalJson, toOptionalJson } from './json.ts';
import { storeOf } from './store.ts';
import type { Keys } from './store.ts';

/** What the leader gives a command besides its argument. */
export interface Stamp {
  readonly timeMs: number;
  readonly seed: number;
  readonly token: number;
}

/** A call of a function that the machine has. */
export interface Call {
  readonly name: string;
  /** As JSON. */
  readonly args: string | undefined;
  /** `null`: the function is a query. */
  readonly stamp: Stamp | null;
}

export type CommandCall = Call & { readonly stamp: Stamp };

/** The error of a function, as its caller gets it. */
export interface Thrown {
  readonly error: 'THREW';
  readonly name: string;
  readonly message: string;
  readonly code?: string;
}

/** `value`: the result as JSON, if there is one. */
export type FunctionAnswer = { readonly value?: string | undefined } | Thrown | Refusal;

export interface Execution {
  readonly answer: FunctionAnswer;
  readonly writes: Writes;
  /** The error itself, for its stack. */
  readonly thrown?: unknown;
}

export type Execute = (machine: StateMachine, call: Call, keys: Keys) => Execution;

export const noWrites: Writes = new Map();

export function refused(answer: Refusal): Execution {
  return { answer, writes: noWrites };
}

export const execute: Execute = (machine, { name, args, stamp }, keys) => {
  const writes = stamp === null ? null : new Map<string, Stored | null>();
  const store = storeOf(keys, writes);
  try {
    const given = fromOptionalJson(args);
    const result =
      stamp === null
        ? defined(machine.queries[name], 'the query exists')(store, given)
        : defined(machine.commands[name], 'the command exists')(store, given, entryOf(stamp));
    // It is refused below. If it were rejected later, Node would end the process.
    if (isPromise(result)) result.then(undefined, () => {});
    const value = toOptionalJson(result, () => `the result of ${name}()`);
    return { answer: { value }, writes: writes ?? noWrites };
  } catch (thrown) {
    return { answer: answerFor(thrown), writes: noWrites, thrown };
  }
};

const twoTo26 = 0x400_0000;

function entryOf({ timeMs, seed, token }: Stamp): LogEntry {
  let drawn = 0;
  const bits = (): number => {
    drawn += 1;
    // Each half of the seed is mixed in by itself, so that two seeds hardly ever give the same numbers.
    const high = mixInteger(mixInteger(drawn, Math.floor(seed / twoTo26)), drawn);
    return mixInteger(high, seed % twoTo26) >>> 6;
  };
  return { now: timeMs, token, random: () => (bits() * twoTo26 + bits()) / twoTo26 / twoTo26 };
}

/** Sessions remember answers, so the texts of an error are cut to this length. */
const textMax = 1_000;

function answerFor(thrown: unknown): Thrown {
  const message = fieldOf(thrown, 'message');
  if (typeof message !== 'string') return { error: 'THREW', name: 'Error', message: textOf(thrown) };
  const code = fieldOf(thrown, 'code');
  return {
    error: 'THREW',
    name: textOf(fieldOf(thrown, 'name') ?? 'Error'),
    message: textOf(message),
    ...(code !== undefined && { code: textOf(code) }),
  };
}

/** A field of what a user has thrown. It may be a getter that throws in turn. */
export function fieldOf(thrown: unknown, name: string): unknown {
  try {
    return (thrown as Record<string, unknown>)[name];
  } catch {
    return undefined;
  }
}

/** `String` throws for some objects, and nothing that a user throws may stop a replica. */
function textOf(value: unknown): string {
  const isObject = (typeof value === 'object' && value !== null) || typeof value === 'function';
  return isObject ? 'an object that is no Error' : String(value).slice(0, textMax);
}

/** An execution as plain data, for observations. */
export function outcomeOf({ answer, writes }: Execution): FunctionOutcome {
  const written = [...writes].map(([key, stored]) =>
    stored === null
      ? { key }
      : { key, value: stored.isJson ? String(stored.value) : JSON.stringify(stored.value) },
  );
  if ('error' in answer)
    return { threw: `${textOf(answer.name)}: ${textOf(answer.message)}`, writes: written };
  return { ...(answer.value !== undefined && { result: answer.value }), writes: written };
}
