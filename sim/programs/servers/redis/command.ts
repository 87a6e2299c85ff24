/** The type of commands, and helpers to read their arguments. */
import type { Client } from './client.ts';
import { errors, RedisError } from './errors.ts';
import { integer, integerFrom } from './numbers.ts';
import type { Reply } from './reply.ts';

/** A command's name and its arguments. The server has checked that there are enough. */
export type Words = readonly [name: string, string, string, string, string, ...string[]];

export interface Command {
  /** The number of words, including the name. Negative: at least that many. */
  readonly arity: number;
  /** @returns undefined if the answer comes later, or was already sent */
  readonly run: (client: Client, words: Words) => Reply | undefined;
  /** The command may increase the memory that the server uses. */
  readonly grows?: true;
  /** Scripts may not call it. */
  readonly noScript?: true;
  /** The first argument names the subcommand: `config|get`. */
  readonly hasSubcommands?: true;
}

export function fits({ arity }: Command, words: readonly string[]): boolean {
  return arity < 0 ? words.length >= -arity : words.length === arity;
}

export interface Commands {
  readonly [name: string]: Command;
}

type Make = (arity: number, run: Command['run']) => Command;

export const command: Make = (arity, run) => ({ arity, run });
/** A command that may enlarge values. */
export const growing: Make = (arity, run) => ({ arity, run, grows: true });
/** A command that belongs to a connection, or that may wait. Scripts cannot call it. */
export const ofConnection: Make = (arity, run) => ({ arity, run, noScript: true });

/** Commands with subcommands, which are listed as `config|get`. */
export function families(...names: readonly string[]): Commands {
  const run = (): never => {
    throw new Error('One of its subcommands is run.');
  };
  const help: Command['run'] = ({ server }, [name]) => server.helpFor(name.toLowerCase());
  return Object.fromEntries(
    names.flatMap((name): [string, Command][] => [
      [name, { arity: -2, run, hasSubcommands: true }],
      [`${name}|help`, { arity: 2, run: help }],
    ]),
  );
}

/** Reads options one by one. */
export class Options {
  readonly #words: readonly string[];
  #at: number;
  constructor(words: readonly string[], at: number) {
    this.#words = words;
    this.#at = at;
  }
  get left(): number {
    return this.#words.length - this.#at;
  }
  /** Reads the name of the next option. */
  name(): string {
    return this.text().toUpperCase();
  }
  /** The name of the next option, without reading it. */
  peek(): string | undefined {
    return this.#words[this.#at]?.toUpperCase();
  }
  text(): string {
    const word = this.#words[this.#at];
    if (word === undefined) throw errors.syntax;
    this.#at += 1;
    return word;
  }
  integer(otherwise?: RedisError): number {
    return integer(this.text(), otherwise);
  }
  integerFrom(least: number, otherwise: RedisError): number {
    return integerFrom(least, this.text(), otherwise);
  }
  rest(): readonly string[] {
    const words = this.#words.slice(this.#at);
    this.#at = this.#words.length;
    return words;
  }
}

const noKeys = new RedisError('ERR numkeys should be greater than 0');

/** Reads a number of keys, the keys, and the options after them. */
export function readKeys(
  words: readonly string[],
  at: number,
  { tooFew = noKeys, tooMany = errors.syntax } = {},
): { keys: readonly string[]; options: Options } {
  const end = at + 1 + integerFrom(1, words[at]!, tooFew);
  if (end > words.length) throw tooMany;
  return { keys: words.slice(at + 1, end), options: new Options(words, end) };
}

/** Converts the timeout of a blocking command from seconds to milliseconds. */
export function readTimeout(text: string): number {
  if (!/^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text))
    throw new RedisError('ERR timeout is not a float or out of range');
  return checkedTimeout(Math.ceil(Number(text) * 1000));
}

/** The same for a command that takes milliseconds. */
export function readTimeoutMs(text: string): number {
  return checkedTimeout(integer(text, new RedisError('ERR timeout is not an integer or out of range')));
}

function checkedTimeout(ms: number): number {
  // In C, greater numbers become negative ones.
  if (ms < 0 || ms >= 2 ** 63) throw new RedisError('ERR timeout is negative');
  return ms;
}

/**
 * Reads a range of indices. Negative ones count from the end.
 * @returns a function from the length to start (included) and end (excluded)
 */
export function readSpan(start: string, stop: string): (length: number) => [from: number, to: number] {
  const [first, last] = [integer(start), integer(stop)];
  return (length) => {
    const from = Math.min(length, first < 0 ? Math.max(0, length + first) : first);
    const to = Math.min(last < 0 ? length + last : last, length - 1) + 1;
    return [from, Math.max(from, to)];
  };
}
