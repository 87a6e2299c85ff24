/** In a recorded run: tells which keys a command read and changed. */
import type { Tracer } from '../../../index.ts';
import type { Words } from '../command.ts';
import type { ParsedCommand } from './facts.ts';
import { fieldAccessOf } from './field-access.ts';
import { formatRedis } from '../wire.ts';
import { simulator } from '../../simulator.ts';
import type { Client } from '../client.ts';
import { Hash } from '../data/hash.ts';
import { sizeOf, type Keyspace, type KeyTrace, type Value } from '../keyspace.ts';
import type { Reply } from '../reply.ts';
import { encode, Push } from '../reply.ts';
import type { Use } from './use-of-keys.ts';
import { inOneStep, together, useBy } from './use-of-keys.ts';
import { ITEMS_MAX, formatStoredValue } from './value-text.ts';
import { isWrite } from '../writes.ts';

/** Properties compare values, so they need longer ones than people. */
const VALUE_MAX = 4_000;

/** A key that the current command uses, with its value before. */
interface Used {
  readonly db: Keyspace;
  readonly key: string;
  /** A string or a hash is kept whole. Other values may be too long to copy, so this is their text. */
  readonly before: string | Hash | null;
  readonly sizeBefore: number;
  readonly commands: Set<readonly string[]>;
  /** Whether a command has reported a change of its items. */
  isWritten: boolean;
  isPushedTo: boolean;
  readonly expiryBefore: number | null;
  use: Use;
}

export class Trace implements KeyTrace {
  readonly #tracer: Tracer<ParsedCommand>;
  /** By the names of the keys. */
  #used: Map<string, Used> | null = null;
  #client: Client | null = null;
  #use = inOneStep;
  /** Empty for a command that has waited. */
  #words: readonly string[] = [];
  readonly #sockets = new WeakMap<Client, object>();

  /** Null if the run is not recorded. */
  static here(): Trace | null {
    const tracer = simulator()?.tracer;
    return tracer ? new Trace(tracer) : null;
  }

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  /** @param left the number of bytes that have arrived since the beginning of the command */
  take(client: Client, socket: object, words: readonly string[], left: number): void {
    const command = client.server.find(words as Words);
    const writes = command !== undefined && isWrite(command, words[0]!.toLowerCase());
    client.request = this.#tracer.take(socket, { words, isWrite: writes }, left);
    this.#sockets.set(client, socket);
  }

  /** Call it before a command runs, also within a transaction or a script. */
  runs(client: Client, words: readonly string[]): void {
    this.#words = words;
    this.#use = client === this.#client ? useBy(words) : inOneStep;
  }

  /** Call it before a key is used. */
  uses(db: Keyspace, key: string, value: Value | undefined): void {
    if (this.#used === null) return;
    const name = nameOf(db, key);
    const known = this.#used.get(name);
    if (known !== undefined) {
      known.commands.add(this.#words);
      known.use = together(known.use, this.#use);
      return;
    }
    // The fields of a hash that matter are known when the whole transaction has run.
    const before =
      value instanceof Hash
        ? value.copy()
        : typeof value === 'string'
          ? value
          : formatStoredValue(value, inOneStep, VALUE_MAX);
    this.#used.set(name, {
      db,
      key,
      before,
      sizeBefore: sizeOf(value ?? ''),
      commands: new Set([this.#words]),
      isWritten: false,
      isPushedTo: false,
      expiryBefore: db.expiryOf(key),
      use: this.#use,
    });
  }

  changed(db: Keyspace, key: string, event: string): void {
    const used = this.#used?.get(nameOf(db, key));
    if (used === undefined) return;
    used.isPushedTo ||= ['lpush', 'rpush', 'linsert', 'xadd'].includes(event);
    // LTRIM reports a change even if it removes nothing, so only the size shows what it has done.
    if (!['expire', 'persist', 'ltrim'].includes(event)) used.isWritten = true;
  }

  expires(db: Keyspace, key: string, value: Value | undefined, agoMs: number): void {
    this.#tracer.expired(nameOf(db, key), formatStoredValue(value) ?? '', Math.round(agoMs * 1_000));
  }

  /** Tells what a command does to keys. */
  during<T>(client: Client, run: () => T): T {
    const { request } = client;
    if (this.#used !== null || request === null) return run();
    const used = new Map<string, Used>();
    this.#used = used;
    this.#client = client;
    this.#use = inOneStep;
    this.#words = [];
    try {
      return run();
    } finally {
      this.#used = null;
      for (const [key, known] of used) {
        const { db, key: own, before, expiryBefore, use, commands } = known;
        const value = db.peek(own);
        const text = formatStoredValue(before ?? undefined, use, VALUE_MAX);
        const after = formatStoredValue(value, use, VALUE_MAX);
        const access = fieldAccessOf(commands, value);
        this.#tracer.use(request, {
          key,
          before: text,
          after,
          how: use.how !== 'looked' ? use.how : text === null ? 'read' : undefined,
          fields: use.fields ?? undefined,
          ...(db.expiryOf(own) !== null && { isTemporary: true }),
          ...(db.expiryOf(own) !== expiryBefore && { hasNewExpiry: true }),
          ...(text === after && hasHiddenChange(known, value) && { hasHiddenChange: true }),
          ...(known.isPushedTo && { isPushedTo: true }),
          ...(access && { access }),
        });
      }
    }
  }

  /** Call it before the reply joins the client's output. */
  answered(client: Client, reply: Reply): void {
    const { request, protocol, output } = client;
    const socket = this.#sockets.get(client);
    if (request === null || socket === undefined) return;
    const bytes = encode(reply, protocol);
    const [text, ahead] = [formatRedis(bytes, false)!, output.length + bytes.length];
    // Subscriptions are confirmed in the form of a push.
    if (!(reply instanceof Push) || /^\w*subscribe /.test(text))
      this.#tracer.answer(socket, request, text, ahead);
    else this.#tracer.push(socket, this.#used === null ? null : this.#client!.request, text, ahead);
  }
}

/** Whether a value has changed although its text has not, as a long list does with LPUSH. */
function hasHiddenChange({ before, sizeBefore, isWritten }: Used, after: Value | undefined): boolean {
  if (before === null || after === undefined) return false;
  if (sizeOf(after) !== sizeBefore) return true;
  if (!isWritten) return false;
  if (typeof after === 'string') return after !== before;
  if (before instanceof Hash)
    return !(after instanceof Hash) || [...after].some(([field, text]) => before.get(field) !== text);
  return sizeBefore > ITEMS_MAX || before.length > VALUE_MAX;
}

function nameOf({ index }: Keyspace, key: string): string {
  return index === 0 ? key : `${index}:${key}`;
}
