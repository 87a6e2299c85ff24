/**
 * Registers: a map from key to a value and its version, which is the log index of the last write.
 *
 * | operation | answer |
 * |---|---|
 * | `get` key | `{ value, version }`; `{ value: null, version: 0 }` if the key is absent |
 * | `put` key value | `{ version }` of the new value |
 * | `delete` key | `{ existed }` |
 * | `cas` key version value | `{ done: true, version }`, or `{ done: false, value, version }` with the current value; version 0: only if the key is absent |
 *
 * A refusal is `{ error, limit }`, and changes nothing: `KEY_TOO_LONG` (256 bytes), `VALUE_TOO_LARGE`,
 * `TOO_MANY_KEYS`. A deleted key leaves no marker. A version never comes back, not even after a delete. So an
 * old compare-and-set fails after the key was deleted and written again.
 */
import type { ByteReader, ByteWriter } from '../../bytes.ts';
import type { Refusal } from '../answer.ts';
import type { Effects } from '../contract.ts';
import { mixInteger, mixText } from '../digest.ts';
import type { ValueCodec } from '../map-page.ts';
import { mixPlain, readPlain, textBytes, writePlain } from '../plain-data.ts';
import { oneAnswerOf, unitsOfValue } from '../queries.ts';
import type { KeyEntry, Page } from '../queries.ts';
import type { Settings } from '../settings/settings.ts';
import type { Steps } from '../../slices.ts';
import { readSavedMap, SortedMap } from '../sorted-map.ts';
import { EphemeralKeys } from './ephemeral-keys.ts';
import type { RegisterRules } from './rules.ts';
import type { Sizes } from '../../sizes.ts';

/** A safe integer or a text. */
export type RegisterValue = number | string;

/** An operation on a register. */
export type RegisterOperation =
  | { readonly f: 'get'; readonly key: string }
  | { readonly f: 'put'; readonly key: string; readonly value: RegisterValue }
  | { readonly f: 'delete'; readonly key: string }
  | { readonly f: 'cas'; readonly key: string; readonly version: number; readonly value: RegisterValue };

/** An operation exceeded a limit. */
export interface RegisterRefusal {
  readonly error: 'KEY_TOO_LONG' | 'VALUE_TOO_LARGE' | 'TOO_MANY_KEYS';
  readonly limit: number;
}

/**
 * `get` answers exactly `{ value, version }`, `put` exactly `{ version }`, and a refusal has no `version`.
 * The digest of a reply depends on that (core/machine/reply.ts).
 */
export type RegisterAnswer =
  | { readonly value: RegisterValue | null; readonly version: number }
  | { readonly version: number }
  | { readonly existed: boolean }
  | { readonly done: true; readonly version: number }
  | { readonly done: false; readonly value: RegisterValue | null; readonly version: number }
  | RegisterRefusal;

export function isRegisterValue(value: unknown): value is RegisterValue {
  return typeof value === 'string' || Number.isSafeInteger(value);
}

/** The bytes that a value under a name takes in a snapshot, with a bound for its numbers and lengths. */
export function storedBytes(name: string, value: RegisterValue): number {
  return 40 + textBytes(name) + (typeof value === 'string' ? textBytes(value) : 0);
}

/** A user's machine stores objects, fractions and the like as JSON. Clients read them as that text. */
export interface Stored {
  readonly value: RegisterValue;
  readonly isJson: boolean;
}

/** The writes of one command by key. `null` removes the key. */
export type Writes = ReadonlyMap<string, Stored | null>;

export interface Register extends Stored {
  readonly version: number;
  /** A command of the user's machine has written it, so clients may not. */
  readonly isOwned: boolean;
  /** The register's part of the digest. */
  readonly hash: number;
}

function hashOf(
  key: string,
  value: RegisterValue,
  isJson: boolean,
  isOwned: boolean,
  version: number,
): number {
  const kind = (isJson ? 0x6a736f6e : 0x72656773) + Number(isOwned);
  return mixInteger(mixPlain(mixText(kind, key), value), version);
}

/** A register is decoded for each read. Only writes need its hash, which takes long for a large value. */
class DecodedRegister implements Register {
  readonly #key: string;
  readonly value: RegisterValue;
  readonly isJson: boolean;
  readonly isOwned: boolean;
  readonly version: number;

  constructor(key: string, value: RegisterValue, isJson: boolean, isOwned: boolean, version: number) {
    this.#key = key;
    this.value = value;
    this.isJson = isJson;
    this.isOwned = isOwned;
    this.version = version;
  }

  get hash(): number {
    return hashOf(this.#key, this.value, this.isJson, this.isOwned, this.version);
  }
}

function growth(key: string, before: Register | undefined, value: RegisterValue): number {
  return before === undefined
    ? storedBytes(key, value)
    : storedBytes('', value) - storedBytes('', before.value);
}

const registerCodec = ({ smallUnitsMax }: Sizes): ValueCodec<Register> => ({
  write(writer, { value, isJson, isOwned, version }) {
    // Older releases know the last two forms.
    writePlain(writer, isOwned ? [value, isJson] : isJson ? [value] : value);
    writer.u53(version);
  },
  read(reader, key) {
    const written = readPlain(reader);
    const isList = Array.isArray(written);
    const value: unknown = isList ? written[0] : written;
    const isJson = isList && written[1] !== false;
    if (!isRegisterValue(value)) throw new RangeError('a register holds neither an integer nor a text');
    return new DecodedRegister(key, value, isJson, isList && written.length > 1, reader.u53());
  },
  isSmall: ({ value }) => unitsOfValue(value) <= smallUnitsMax,
});

const absent = { value: null, version: 0 } as const;
const existed = { existed: true } as const;
const missing = { existed: false } as const;

export class Registers {
  readonly #rules: RegisterRules;
  readonly #settings: Settings;
  readonly ephemeral: EphemeralKeys;
  readonly #keys: SortedMap<Register>;
  /** Each write updates it, so the cost of a write does not grow with the number of keys. */
  digest = 0;
  /** The `storedBytes` of all keys. */
  bytes = 0;

  constructor(rules: RegisterRules, settings: Settings) {
    this.#rules = rules;
    this.#settings = settings;
    const { sizes } = settings;
    this.ephemeral = new EphemeralKeys(sizes.pageKeys);
    this.#keys = new SortedMap(registerCodec(sizes), sizes.pageKeys);
  }

  /** @param session the key ends with this session, if it is written; 0: with none */
  apply(index: number, operation: RegisterOperation, effects: Effects, session = 0): RegisterAnswer {
    const { key } = operation;
    const tooLong = this.#refusalOfKey(key);
    if (tooLong !== null) return tooLong;
    const register = this.#keys.get(key);
    if (operation.f === 'get') {
      return register === undefined ? absent : { value: register.value, version: register.version };
    }
    if (operation.f === 'delete') return this.#remove(index, key, effects) ? existed : missing;
    const { value } = operation;
    const refused = this.#refusalOfValue(value) ?? this.#refusalOfCount(register);
    if (refused !== null) return refused;
    const current = register === undefined ? 0 : register.version;
    if (operation.f === 'cas' && !this.#rules.casHolds(current, operation.version)) {
      return { done: false, value: register === undefined ? null : register.value, version: current };
    }
    const version = this.#write(index, key, register, { value, isJson: false }, false, effects, session);
    return operation.f === 'cas' ? { done: true, version } : { version };
  }

  /** @returns the new version */
  #write(
    index: number,
    key: string,
    before: Register | undefined,
    { value, isJson }: Stored,
    isOwned: boolean,
    effects: Effects,
    session: number,
  ): number {
    const version = this.#rules.versionOfWrite(index);
    const hash = hashOf(key, value, isJson, isOwned, version);
    this.#set(key, before, { value, isJson, isOwned, version, hash });
    if (session > 0) this.ephemeral.attach(key, session);
    else if (this.#rules.writeDetachesKey()) this.ephemeral.detach(key);
    effects.changed?.({ type: 'put', index, key, value }, session);
    return version;
  }

  stored(key: string): Register | undefined {
    return this.#keys.get(key);
  }

  *storedFrom(first: string, prefix: string): Generator<readonly [string, Register], void> {
    for (const { key, value } of this.#keys.from(first)) {
      if (!key.startsWith(prefix)) return;
      yield [key, value];
    }
  }

  /** Why the writes of one command exceed a limit, or `null`. */
  refusalOfAll(writes: Writes): Refusal | null {
    return this.refusalOfSizes(writes, Infinity) ?? this.refusalOfNewKeys(writes);
  }

  /** @param countedMax it stops counting there */
  refusalOfSizes(writes: Writes, countedMax: number): Refusal | null {
    const { sizes } = this.#settings;
    let bytes = 0;
    for (const [key, stored] of writes) {
      if (stored === null || bytes > countedMax) continue;
      const refusal = this.#refusalOfKey(key) ?? this.#refusalOfValue(stored.value);
      if (refusal !== null) return { ...refusal, key: key.slice(0, sizes.keyBytes) };
      bytes += storedBytes(key, stored.value);
    }
    const limit = sizes.commandWriteBytes;
    return bytes > limit ? { error: 'WRITES_TOO_LARGE', bytes, limit } : null;
  }

  refusalOfNewKeys(writes: Writes): Refusal | null {
    const { keys: keysMax } = this.#settings.limits;
    if (this.#keys.size + writes.size <= keysMax) return null;
    let added = 0;
    for (const [key, stored] of writes)
      added += Number(stored !== null) - Number(this.stored(key) !== undefined);
    return added > 0 && this.#keys.size + added > keysMax ? { error: 'TOO_MANY_KEYS', limit: keysMax } : null;
  }

  /** @param writes of which `refusalOfAll` has refused none */
  writeAll(index: number, writes: Writes, isOwned: boolean, effects: Effects): void {
    for (const [key, stored] of writes) {
      if (stored === null) this.#remove(index, key, effects);
      else this.#write(index, key, this.#keys.get(key), stored, isOwned, effects, 0);
    }
  }

  /** How much these writes would add to `bytes`. */
  growthByAll(writes: Writes): number {
    const bytesOf = (key: string, stored: Stored | null = null): number =>
      stored === null ? 0 : storedBytes(key, stored.value);
    let bytes = 0;
    for (const [key, stored] of writes) bytes += bytesOf(key, stored) - bytesOf(key, this.stored(key));
    return bytes;
  }

  /** How much a write of this value would add to `bytes`. */
  growthBy(key: string, value: RegisterValue): number {
    return growth(key, this.#keys.get(key), value);
  }

  /** Removes the ephemeral keys of a session. @param closed the client closed the session */
  endKeysOf(index: number, session: number, closed: boolean, effects: Effects): void {
    if (!this.#rules.keysEndWithSession(closed)) return;
    for (const key of this.ephemeral.keysOf(session)) this.#remove(index, key, effects);
  }

  list(prefix: string, after: string | undefined, limit = Infinity): Page {
    const listed = this.#listed(prefix, after).take(limit);
    const { unitsPerAnswer } = this.#settings.sizes;
    const { items, more } = oneAnswerOf(
      listed,
      unitsPerAnswer,
      ({ key, value }) => key.length + unitsOfValue(value),
    );
    return { entries: items, more };
  }

  *#listed(prefix: string, after: string | undefined): Generator<KeyEntry, void> {
    const first = after !== undefined && after > prefix ? after : prefix;
    for (const { key, value: register } of this.#keys.from(first)) {
      const { value, version } = register;
      if (this.#rules.isListed(key, prefix, after)) yield { key, value, version };
      else if (!key.startsWith(prefix)) return;
    }
  }

  #refusalOfKey(key: string): RegisterRefusal | null {
    const { keyBytes } = this.#settings.sizes;
    // A UTF-16 unit takes at most three bytes, so only long keys need counting.
    const fits = key.length * 3 <= keyBytes || this.#rules.keyFits(textBytes(key), keyBytes);
    return fits ? null : { error: 'KEY_TOO_LONG', limit: keyBytes };
  }

  #refusalOfValue(value: RegisterValue): RegisterRefusal | null {
    const { valueBytes } = this.#settings.limits;
    const isLong = typeof value === 'string' && value.length > Math.min(256, valueBytes / 4);
    const fits = !isLong || this.#rules.valueFits(textBytes(value), valueBytes);
    return fits ? null : { error: 'VALUE_TOO_LARGE', limit: valueBytes };
  }

  #refusalOfCount(register: Register | undefined): RegisterRefusal | null {
    const { keys } = this.#settings.limits;
    if (register !== undefined || this.#rules.mayAddKey(this.#keys.size, keys)) return null;
    return { error: 'TOO_MANY_KEYS', limit: keys };
  }

  #set(key: string, before: Register | undefined, after: Register): void {
    this.digest ^= before === undefined ? after.hash : before.hash ^ after.hash;
    this.bytes += growth(key, before, after.value);
    this.#keys.set(key, after);
  }

  #remove(index: number, key: string, effects: Effects): boolean {
    const register = this.#keys.get(key);
    if (register === undefined) return false;
    this.digest ^= register.hash;
    this.bytes -= storedBytes(key, register.value);
    this.#keys.delete(key);
    this.ephemeral.detach(key);
    effects.changed?.({ type: 'delete', index, key }, 0);
    return true;
  }

  /** Writes the whole state, by key in code unit order. */
  save(writer: ByteWriter): Steps {
    return this.#keys.save(writer);
  }

  restore(reader: ByteReader): Steps {
    return readSavedMap(reader, registerCodec(this.#settings.sizes), (key, register) =>
      this.#set(key, this.#keys.get(key), register),
    );
  }
}
