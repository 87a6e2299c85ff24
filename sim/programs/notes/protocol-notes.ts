/** Checks and copies the arguments of `raft`, `lock` and `barrier`. Programs run without a type check. */
import type { CommandFacts, EntryFacts, NoteName, ProtocolNote } from '../../../core/observe-notes.ts';
import { isError } from '../../../core/text/realms.ts';
import { plainText } from './plain-fields.ts';
import { exactData } from '../wire/exact-data.ts';
import { isJsonData, sortedJson } from './sorted-json.ts';

type Fields = { readonly [name: string]: unknown };

/** It never throws. @param wallMs the program's `Date.now` */
export function protocolNote(name: NoteName, given: readonly unknown[], wallMs: () => number): ProtocolNote {
  try {
    return read(name, given, wallMs);
  } catch (error) {
    return { name: 'invalid', of: name, problem: isError(error) ? error.message : plainText(error) };
  }
}

function read(
  name: NoteName,
  [first, second, third]: readonly unknown[],
  wallMs: () => number,
): ProtocolNote {
  switch (name) {
    case 'raft.leads':
      return { name, term: whole('term', first), group: groupIn(second) };
    case 'raft.voted':
      return {
        name,
        term: whole('term', first),
        candidate: text('candidate', second),
        group: groupIn(third),
      };
    case 'raft.appended':
    case 'raft.recovered':
      return { name, entries: [first].flat().map(entryOf), group: groupIn(second) };
    case 'raft.truncated':
      return { name, from: whole('fromIndex', first), group: groupIn(second) };
    case 'raft.applied': {
      const entry = object('the entry', first);
      if (!('command' in entry || 'term' in entry)) throw new Error('the entry needs a command or a term');
      return {
        name,
        index: whole('index', entry['index']),
        term: optional(entry, 'term', whole),
        ...commandIn(entry),
        group: groupIn(second),
      };
    }
    case 'lock.acquired': {
      const options = optionsOf(second, grantOptions);
      const permits = optional(options, 'permits', positive);
      return {
        name,
        lock: text('name', first),
        holder: optional(options, 'holder', text),
        token: optional(options, 'token', digits),
        ttlUs: optional(options, 'ttlMs', microseconds),
        waitedUs: waitedUs(options, wallMs),
        ...(permits !== null && { permits }),
        ...(optional(options, 'shared', flag) === true && { shared: true }),
        ...(optional(options, 'reentrant', flag) === true && { reentrant: true }),
      };
    }
    case 'lock.releasing':
    case 'lock.released': {
      const options = optionsOf(second, grantOptions);
      return { name, lock: text('name', first), holder: optional(options, 'holder', text) };
    }
    case 'lock.written': {
      const options = optionsOf(second, ['token', 'resource', 'askedAt']);
      return {
        name,
        lock: text('name', first),
        token: digits('token', options['token']),
        resource: optional(options, 'resource', text),
        waitedUs: waitedUs(options, wallMs),
      };
    }
    case 'barrier.arriving':
    case 'barrier.arrived':
    case 'barrier.released': {
      const options = optionsOf(second, ['parties', 'generation', 'participant']);
      const common = {
        barrier: text('name', first),
        generation: optional(options, 'generation', whole) ?? 0,
        participant: optional(options, 'participant', text),
      };
      if (name === 'barrier.released') return { name, ...common };
      return { name, ...common, parties: whole('parties', options['parties']) };
    }
  }
}

/** A program may pass the same object to its release. */
const grantOptions = ['token', 'ttlMs', 'askedAt', 'holder', 'permits', 'shared', 'reentrant'];

/** An option that is ignored could accuse a correct program: `ttl` would leave a lease without an end. */
function optionsOf(given: unknown, known: readonly string[]): Fields {
  const options = object('the last argument', given ?? {});
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Error(`there is no option ${unknown}, only ${known.join(', ')}`);
  return options;
}

function groupIn(options: unknown): string | null {
  return optional(optionsOf(options, ['group']), 'group', text);
}

function entryOf(given: unknown): EntryFacts {
  const entry = object('an entry', given);
  return {
    index: whole('index', entry['index']),
    term: whole('term', entry['term']),
    ...commandIn(entry),
  };
}

/** Ten years. `performance.now()`, or a time in seconds, would seem to be longer ago. */
const WAIT_MAX_US = 3e14;

/** Also null if the clock has jumped back behind the request. */
function waitedUs(options: Fields, wallMs: () => number): number | null {
  const askedUs = optional(options, 'askedAt', microseconds);
  if (askedUs === null) return null;
  // `Date.now()` rounds down.
  const nowUs = (wallMs() + 1) * 1_000;
  if (nowUs - askedUs > WAIT_MAX_US) refuse('askedAt', options['askedAt'], 'a value of Date.now()');
  return askedUs > nowUs ? null : nowUs - askedUs;
}

function optional<T>(fields: Fields, name: string, parse: (name: string, value: unknown) => T): T | null {
  const value = fields[name];
  return value === undefined || value === null ? null : parse(name, value);
}

function refuse(name: string, value: unknown, wanted: string): never {
  const shown = typeof value === 'string' ? JSON.stringify(value) : plainText(value);
  throw new Error(`${name} is ${shown.slice(0, 60)}, and must be ${wanted}`);
}

function object(name: string, value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : refuse(name, value, 'an object');
}

function text(name: string, value: unknown): string {
  const isText = ['string', 'number', 'bigint'].includes(typeof value);
  return isText ? String(value) : refuse(name, value, 'a string or a number');
}

/** Drivers give large integers as strings, bigints or objects. */
function digits(name: string, value: unknown): string {
  const written = plainText(value);
  return /^\d+$/.test(written) ? String(BigInt(written)) : refuse(name, value, 'a whole number from 0');
}

function whole(name: string, value: unknown): number {
  if (Number.isSafeInteger(value) && (value as number) > 0) return value as number;
  const number = Number(digits(name, value));
  return Number.isSafeInteger(number) ? number : refuse(name, value, 'less than 2^53');
}

function positive(name: string, value: unknown): number {
  const isPositive = typeof value === 'number' && Number.isSafeInteger(value) && value > 0;
  return isPositive ? value : refuse(name, value, 'a whole number from 1');
}

function flag(name: string, value: unknown): boolean {
  return typeof value === 'boolean' ? value : refuse(name, value, 'true or false');
}

function microseconds(name: string, ms: unknown): number {
  return typeof ms === 'number' && ms >= 0 ? Math.round(ms * 1_000) : refuse(name, ms, 'milliseconds from 0');
}

function commandIn({ command: given }: Fields): CommandFacts {
  if (given === undefined || given === null) return { command: null };
  try {
    const command = sortedJson(given);
    const exact = isJsonData(given) ? command : JSON.stringify(exactData(given));
    return exact === command ? { command } : { command, exact };
  } catch {
    return refuse('command', given, 'data without cycles');
  }
}
