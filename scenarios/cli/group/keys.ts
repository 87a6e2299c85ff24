/** `stormglass get`, `put`, `delete` and `watch`. */
import { isUtf8 } from 'node:buffer';
import { buffer } from 'node:stream/consumers';
import type { Change } from '../../../core/host/index.ts';
import type { Guard } from '../../../core/machine/locks/operations.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { plainJson } from '../../../reports/words/visible-text.ts';
import { jsonIn } from '../../../core/text/plain-data.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { stopOnSignal } from '../../engine/input/stop-on-signal.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import type { ArgumentsOf } from '../commands.ts';
import { complain, groupExitCodes, reach, wholeNumber, withClient } from './connect.ts';
import { wordOf } from './name-words.ts';

const { done, refused } = groupExitCodes;

export function get(args: ArgumentsOf<'get'>, outlet: Outlet): Promise<number> {
  const { name: key } = args;
  return withClient(args, async (client) => {
    if (args.prefix) {
      const { entries, index } = await client.list(key);
      if (args.json) outlet.document({ schema: 1, index, entries });
      else outlet.say(entries.map((entry) => `${wordOf(entry.key)} ${plainJson(entry.value)}`));
      return done;
    }
    const { value, version } = await client.get(key);
    if (args.json) outlet.document({ schema: 1, key, value, version });
    else if (value === null) complain(`there is no key ${plainJson(key)}`);
    // A terminal must not get the codes in a value. A script must get the value as it is.
    else if (outlet.live) outlet.say([String(value)]);
    else process.stdout.write(`${value}\n`);
    return value === null ? refused : done;
  });
}

export async function put(args: ArgumentsOf<'put'>, outlet: Outlet): Promise<number> {
  const { name: key, 'if-version': wanted } = args;
  const options = guardOf(args.guard);
  const version = wanted === undefined ? null : wholeNumber(wanted, '--if-version');
  const given = args.value ?? (await valueOfInput());
  const value = args.integer ? integerOf(given) : given;
  if (args.force && version !== null)
    throw new InputError('BAD_OPTION', '--force does not go with --if-version.', ['Give one of them.']);
  const forced = args.force ? jsonOf(given) : undefined;
  return withClient(args, async (client) => {
    const put = () => (args.force ? client.forcePut(key, forced, options) : client.put(key, value, options));
    const written =
      version === null ? { done: true, ...(await put()) } : await client.cas(key, version, value, options);
    if (args.json) outlet.document({ schema: 1, key, done: written.done, version: written.version });
    else if (written.done) outlet.say([`version ${written.version}`]);
    else complain(`nothing was written: ${plainJson(key)} has version ${written.version}, not ${version}`);
    return written.done ? done : refused;
  });
}

export function remove(args: ArgumentsOf<'delete'>, outlet: Outlet): Promise<number> {
  const { name: key } = args;
  const options = guardOf(args.guard);
  return withClient(args, async (client) => {
    const { existed } = await (args.force ? client.forceDelete(key, options) : client.delete(key, options));
    if (args.json) outlet.document({ schema: 1, key, existed });
    else outlet.say([existed ? 'deleted' : 'there was no such key']);
    return done;
  });
}

/** Prints one line for each change, until a signal comes. */
export function watch(args: ArgumentsOf<'watch'>): Promise<number> {
  const { name } = args;
  if (args.prefix && args.lock) {
    throw new InputError('BAD_OPTION', '--prefix does not go with --lock.', ['Give one of them.']);
  }
  const target = args.lock ? { lock: name } : args.prefix ? { prefix: name } : { key: name };
  const after = args.after === undefined ? {} : { after: wholeNumber(args.after, '--after') };
  const signal = stopOnSignal();
  return withClient(args, async (client) => {
    try {
      await reach(client, signal);
      const changes = client.watch(target, { ...after, signal });
      await changes.ready;
      if (!signal.aborted) complain('watching; Ctrl-C ends it');
      // A closed pipe is a normal way to end a watch, as with `head`.
      process.stdout.prependOnceListener('error', () => (process.exitCode = done));
      for await (const change of changes) {
        process.stdout.write(`${args.json ? plainJson(change) : lineOf(change)}\n`);
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    }
    return signal.reason === 'SIGINT' ? exitCodes.interrupted : done;
  });
}

function lineOf(change: Change): string {
  const head = `${change.index} ${change.type}`;
  switch (change.type) {
    case 'put':
      return `${head} ${wordOf(change.key)} ${plainJson(change.value)}`;
    case 'delete':
      return `${head} ${wordOf(change.key)}`;
    case 'acquired':
      return `${head} ${wordOf(change.lock)} token ${change.token} by ${wordOf(change.holder)}`;
    case 'freed':
      return `${head} ${wordOf(change.lock)} token ${change.token}`;
  }
}

async function valueOfInput(): Promise<string> {
  if (process.stdin.isTTY === true) {
    throw new InputError('BAD_OPTION', 'put needs a value.', [
      'Give it after the key, or on standard input.',
    ]);
  }
  const bytes = await buffer(process.stdin);
  if (isUtf8(bytes)) return bytes.toString();
  throw new InputError('BAD_OPTION', 'standard input is no text in UTF-8, and a value is a text.', [
    'Encode it first, for instance with base64.',
  ]);
}

function integerOf(text: string): number {
  if (/^-?\d+$/.test(text.trim()) && Number.isSafeInteger(Number(text))) return Number(text);
  throw new InputError('BAD_OPTION', `--integer takes a safe integer as the value; got "${text}".`, [
    'Leave --integer out to store a text.',
  ]);
}

/** A machine that expects the number 100 would otherwise get the text "100". */
function jsonOf(text: string): unknown {
  const value = jsonIn(text);
  if (value !== undefined) return value;
  throw new InputError('BAD_OPTION', `--force takes JSON as the value; got ${plainJson(text)}.`, [
    `Write a number as 100, and a text with its quotes, as '"paid"'.`,
  ]);
}

function guardOf(text: string | undefined): { readonly guard?: Guard } {
  if (text === undefined) return {};
  const [, lock, token] = /^(.+):(\d+)$/s.exec(text) ?? [];
  if (lock !== undefined) return { guard: { lock, token: wholeNumber(token!, '--guard') } };
  throw new InputError('BAD_OPTION', `--guard takes a lock and its token, such as forge:17; got "${text}".`, [
    'Under stormglass lock, give --guard "$STORMGLASS_LOCK:$STORMGLASS_TOKEN".',
  ]);
}
