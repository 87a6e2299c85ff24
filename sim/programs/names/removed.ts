/**
 * Names that a later Node has removed. A program that sees an earlier Node finds them on every Node, or its
 * hash would depend on the Node that runs it.
 */
import { constants } from 'node:fs';
import { types } from 'node:util';
import { isObject } from '../../../core/text/plain-data.ts';
import type { SeenNode } from '../program/seen-node.ts';

interface Removal {
  readonly module: string;
  /** The first major version without them. */
  readonly major: number;
  /** Null: a call is refused. */
  readonly names: { readonly [name: string]: unknown };
}

function SlowBuffer(size: number): Buffer {
  return Buffer.alloc(size);
}
// A package of jsonwebtoken reads this prototype when it loads.
Object.setPrototypeOf(SlowBuffer.prototype, Uint8Array.prototype);

const typeChecks = {
  isBoolean: (value: unknown) => typeof value === 'boolean',
  isBuffer: (value: unknown) => Buffer.isBuffer(value),
  isDate: types.isDate,
  isError: (value: unknown) => types.isNativeError(value) || value instanceof Error,
  isFunction: (value: unknown) => typeof value === 'function',
  isNull: (value: unknown) => value === null,
  isNullOrUndefined: (value: unknown) => value === null || value === undefined,
  isNumber: (value: unknown) => typeof value === 'number',
  isObject,
  isPrimitive: (value: unknown) => !isObject(value) && typeof value !== 'function',
  isRegExp: types.isRegExp,
  isString: (value: unknown) => typeof value === 'string',
  isSymbol: (value: unknown) => typeof value === 'symbol',
  isUndefined: (value: unknown) => value === undefined,
};
const { F_OK, R_OK, W_OK, X_OK } = constants;

const removals: readonly Removal[] = [
  { module: 'util', major: 23, names: typeChecks },
  { module: 'crypto', major: 24, names: { Cipher: null, Decipher: null } },
  { module: 'net', major: 24, names: { _setSimultaneousAccepts: null } },
  { module: 'timers', major: 24, names: { _unrefActive: null, active: null, enroll: null, unenroll: null } },
  { module: 'tls', major: 24, names: { createSecurePair: null } },
  { module: 'buffer', major: 25, names: { SlowBuffer } },
  { module: 'dgram', major: 25, names: { _createSocketHandle: null } },
  { module: 'fs', major: 25, names: { F_OK, R_OK, W_OK, X_OK } },
];

/** The names that the program's Node has, and that these exports of the running Node lack. */
export function removedFrom(module: string, exports: object, seen: SeenNode): readonly [string, unknown][] {
  return removals
    .filter((one) => one.module === module && seen.major < one.major)
    .flatMap(({ names }) => Object.entries(names))
    .filter(([name]) => !(name in exports));
}
