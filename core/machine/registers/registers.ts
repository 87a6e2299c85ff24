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
 * A refusal is `{ error, limit }`, and changes nothing: `KEY_TOO_LONG` (256 bytes), `VALUE_TOO_LARGE` (128
 * KiB), `TOO_MANY_KEYS` (10,000). A deleted key takes no memory. A version never comes back, not even after a
 * delete. So an old compare-and-set fails after the key was deleted and written again.
 */
import type { ByteReader, ByteWriter } from '../../bytes.ts';
import { limits } from '../../errors.ts';
import { mixInteger, mixText } from '../digest.ts';
import { mixPlain, readPlain, readText, textBytes, writePlain, writeText } from '../plain-data.ts';
import type { RegisterRules } from './rules.ts';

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

interface Register {
  value: RegisterValue;
  version: number;
  /** Its part of the digest. */
  hash: number;
  readonly keyHash: number;
}

const absent = { value: null, version: 0 } as const;
const existed = { existed: true } as const;
const missing = { existed: false } as const;
const keyTooLong: RegisterRefusal = { error: 'KEY_TOO_LONG', limit: limits.keyBytes };
const valueTooLarge: RegisterRefusal = { error: 'VALUE_TOO_LARGE', limit: limits.valueBytes };
const tooManyKeys: RegisterRefusal = { error: 'TOO_MANY_KEYS', limit: limits.keys };

export class Registers {
  readonly #rules: RegisterRules;
  readonly #keys = new Map<string, Register>();
  /** Each write updates it, so the cost of a write does not grow with the number of keys. */
  digest = 0;

  constructor(rules: RegisterRules) {
    this.#rules = rules;
  }

  apply(index: number, operation: RegisterOperation): RegisterAnswer {
    const { key } = operation;
    // A UTF-16 unit takes at most three bytes, so only long keys need counting.
    if (key.length * 3 > limits.keyBytes && !this.#rules.keyFits(textBytes(key))) return keyTooLong;
    const register = this.#keys.get(key);
    switch (operation.f) {
      case 'get':
        return register === undefined ? absent : { value: register.value, version: register.version };
      case 'put':
        return this.#refusal(register, operation.value) ?? this.#write(index, key, register, operation.value);
      case 'delete':
        return this.#remove(key, register) ? existed : missing;
      case 'cas': {
        const refused = this.#refusal(register, operation.value);
        if (refused !== null) return refused;
        const version = register === undefined ? 0 : register.version;
        if (!this.#rules.casHolds(version, operation.version)) {
          return { done: false, value: register === undefined ? null : register.value, version };
        }
        return { done: true, version: this.#write(index, key, register, operation.value).version };
      }
    }
  }

  #refusal(register: Register | undefined, value: RegisterValue): RegisterRefusal | null {
    if (typeof value === 'string' && value.length > 1024 && !this.#rules.valueFits(textBytes(value))) {
      return valueTooLarge;
    }
    return register !== undefined || this.#rules.mayAddKey(this.#keys.size) ? null : tooManyKeys;
  }

  #write(
    index: number,
    key: string,
    register: Register | undefined,
    value: RegisterValue,
  ): { readonly version: number } {
    const version = this.#rules.versionOfWrite(index);
    this.#set(key, register, value, version);
    return { version };
  }

  /** @param register the key's current state */
  #set(key: string, register: Register | undefined, value: RegisterValue, version: number): void {
    const keyHash = register === undefined ? mixText(0x72656773, key) : register.keyHash;
    const hash = mixInteger(mixPlain(keyHash, value), version);
    if (register === undefined) {
      this.#keys.set(key, { value, version, hash, keyHash });
      this.digest ^= hash;
      return;
    }
    this.digest ^= register.hash ^ hash;
    register.value = value;
    register.version = version;
    register.hash = hash;
  }

  #remove(key: string, register: Register | undefined): boolean {
    if (register === undefined) return false;
    this.digest ^= register.hash;
    this.#keys.delete(key);
    return true;
  }

  /** Writes the whole state, by key in code unit order. */
  save(writer: ByteWriter): void {
    const keys = [...this.#keys.keys()].sort(byCodeUnit);
    writer.u32(keys.length);
    for (const key of keys) {
      const register = this.#keys.get(key)!;
      writeText(writer, key);
      writePlain(writer, register.value);
      writer.u53(register.version);
    }
  }

  restore(reader: ByteReader): void {
    for (let left = reader.u32(); left > 0; left -= 1) {
      const key = readText(reader);
      const value = readPlain(reader);
      if (!isRegisterValue(value)) throw new RangeError('a register holds neither an integer nor a text');
      this.#set(key, this.#keys.get(key), value, reader.u53());
    }
  }
}

function byCodeUnit(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
