/** The messages between a program and the helper process, and the values in them. */
import type { Buffer } from 'node:buffer';
import type * as Types from 'node:util/types';

export type WiredFunction = (this: unknown, ...args: unknown[]) => unknown;

type Fields = [name: string, value: Wired][];

export type Wired =
  | { readonly kind: 'copy'; readonly value: unknown }
  | { readonly kind: 'bytes'; readonly value: ArrayBufferView | ArrayBuffer }
  | { readonly kind: 'list' | 'record'; readonly fields: Fields }
  | { readonly kind: 'error'; readonly name: string; readonly message: string; readonly fields: Fields }
  | { readonly kind: 'promise'; readonly id: number }
  /** An object of the receiver, which comes back. */
  | { readonly kind: 'yours'; readonly id: number }
  /** An object that stays with the sender. Only its first mention has a shape. */
  | { readonly kind: 'mine'; readonly id: number; readonly shape?: Shape };

interface Shape {
  readonly isFunction: boolean;
  /** Null: the usual one. */
  readonly prototype: Wired | null;
  /** Each with the values of its descriptor. */
  readonly properties: [name: string, descriptor: Wired][];
}

export interface Invocation {
  readonly kind: 'call' | 'construct';
  /** The function, `this` and the arguments. */
  readonly values: Wired;
}

export interface Outcome {
  readonly isError: boolean;
  readonly value: Wired;
}

/** An action of an addon after a call had returned. */
export type Later = Invocation | ({ readonly kind: 'settle'; readonly id: number } & Outcome);

export interface Answer extends Outcome {
  readonly kind: 'answer';
  readonly later: readonly Later[];
  /** The buffers that the addon wrote into, by their position among those of the call. */
  readonly written: readonly (readonly [at: number, bytes: Uint8Array])[];
}

export type Request = (Invocation | { readonly kind: 'load'; readonly file: string }) & {
  /** Each boot of a program has its own objects. */
  readonly boot: number;
  readonly endedBoots: readonly number[];
};

/** One side of the connection. */
export interface Side {
  readonly types: typeof Types;
  readonly Buffer: typeof Buffer;
  /** Calls a function of the other side. @param values the function, `this` and the arguments */
  invoke(kind: Invocation['kind'], values: unknown[]): unknown;
  /** Only the helper has it: it keeps its promises and native objects. */
  watch?(promise: Promise<unknown>, id: number): void;
  /** Only the program has it. */
  promiseFor?(id: number): Promise<unknown>;
}

export interface Wire {
  /** @param buffers gets the bytes of each buffer in the value */
  encode(value: unknown, buffers?: Uint8Array[]): Wired;
  decode(wired: Wired, buffers?: Uint8Array[]): unknown;
}

/** The helper gets this function as text. */
export function makeWire(side: Side): Wire {
  const { types } = side;
  const isHelper = side.watch !== undefined;
  const own: object[] = [];
  const ownIds = new Map<object, number>();
  const mirrors = new Map<number, object>();
  const mirrorIds = new Map<object, number>();
  const usual: unknown[] = [null, Object.prototype, Function.prototype];

  const bytesOf = (value: ArrayBufferView | ArrayBuffer): Uint8Array =>
    ArrayBuffer.isView(value)
      ? new Uint8Array(value.buffer, value.byteOffset, value.byteLength)
      : new Uint8Array(value);

  const isNative = (value: object): boolean =>
    types.isExternal(value) ||
    !usual.includes(Object.getPrototypeOf(value)) ||
    Object.values(Object.getOwnPropertyDescriptors(value)).some(
      (one) => !('value' in one) || typeof one.value === 'function',
    );

  function encode(whole: unknown, buffers: Uint8Array[] = []): Wired {
    const seen = new Map<object, Wired>();
    const withFields = (value: object, wired: Wired & { readonly fields: Fields }): Wired => {
      seen.set(value, wired);
      for (const [name, field] of Object.entries(value)) wired.fields.push([name, visit(field)]);
      return wired;
    };
    const shapeOf = (value: object): Shape => {
      const isFunction = typeof value === 'function';
      if (!isHelper) return { isFunction, prototype: null, properties: [] };
      const prototype: unknown = Object.getPrototypeOf(value);
      return {
        isFunction,
        prototype: usual.includes(prototype) ? null : keep(prototype as object),
        properties: Object.entries(Object.getOwnPropertyDescriptors(value))
          .filter(([name]) => !isFunction || (name !== 'arguments' && name !== 'caller'))
          .map(([name, one]) => [name, withFields(one, { kind: 'record', fields: [] })]),
      };
    };
    const keep = (value: object): Wired => {
      const known = ownIds.get(value);
      if (known !== undefined) return { kind: 'mine', id: known };
      const id = own.length;
      own.push(value);
      ownIds.set(value, id);
      return { kind: 'mine', id, shape: shapeOf(value) };
    };
    const visit = (value: unknown): Wired => {
      if (typeof value !== 'function' && (typeof value !== 'object' || value === null))
        return { kind: 'copy', value: typeof value === 'symbol' ? undefined : value };
      if (mirrorIds.has(value)) return { kind: 'yours', id: mirrorIds.get(value)! };
      if (seen.has(value)) return seen.get(value)!;
      if (ArrayBuffer.isView(value) || types.isArrayBuffer(value)) {
        buffers.push(bytesOf(value));
        return seen.set(value, { kind: 'bytes', value }).get(value)!;
      }
      if (types.isDate(value) || types.isRegExp(value) || types.isMap(value) || types.isSet(value))
        return { kind: 'copy', value };
      if (Array.isArray(value)) return withFields(value, { kind: 'list', fields: [] });
      if (types.isNativeError(value))
        return withFields(value, { kind: 'error', name: value.name, message: value.message, fields: [] });
      if (isHelper && types.isPromise(value)) {
        const id = own.length;
        own.push(value);
        side.watch!(value, id);
        return { kind: 'promise', id };
      }
      if (typeof value === 'function' || (isHelper && isNative(value))) return keep(value);
      return withFields(value, { kind: 'record', fields: [] });
    };
    return visit(whole);
  }

  function newMirror(): WiredFunction {
    return function mirror(this: unknown, ...args: unknown[]): unknown {
      // `this` may also be a global object or a whole module, which nobody wants to copy.
      const self = mirrorIds.has(this as object) || ownIds.has(this as object) ? this : undefined;
      if (new.target === undefined) return side.invoke('call', [mirror, self, ...args]);
      const made = side.invoke('construct', [mirror, undefined, ...args]) as object;
      // A class of the program may extend one of the addon.
      return Object.setPrototypeOf(made, Object.getPrototypeOf(this) as object) as object;
    };
  }

  /** A buffer arrives as a part of its message. Programs expect one with memory of its own. */
  function detached(value: ArrayBufferView | ArrayBuffer): ArrayBufferView | ArrayBuffer {
    if (!ArrayBuffer.isView(value)) return value;
    const { buffer } = bytesOf(value).slice();
    if (side.Buffer.isBuffer(value)) return side.Buffer.from(buffer);
    return new (value.constructor as new (buffer: ArrayBuffer) => ArrayBufferView)(buffer);
  }

  function decode(whole: Wired, buffers: Uint8Array[] = []): unknown {
    const seen = new Map<Wired, unknown>();
    const withFields = (wired: Wired & { readonly fields: Fields }, made: object): object => {
      seen.set(wired, made);
      for (const [name, field] of wired.fields) {
        const value = visit(field);
        Object.defineProperty(made, name, { value, writable: true, enumerable: true, configurable: true });
      }
      return made;
    };
    const mirrorOf = (id: number, { isFunction, prototype, properties }: Shape): object => {
      const mirror = isFunction ? newMirror() : {};
      mirrors.set(id, mirror);
      mirrorIds.set(mirror, id);
      if (prototype !== null) Object.setPrototypeOf(mirror, visit(prototype) as object);
      for (const [name, one] of properties) Reflect.defineProperty(mirror, name, visit(one) as object);
      return mirror;
    };
    const visit = (wired: Wired): unknown => {
      if (seen.has(wired)) return seen.get(wired);
      switch (wired.kind) {
        case 'copy':
          return wired.value;
        case 'bytes': {
          const value = detached(wired.value);
          buffers.push(bytesOf(value));
          return seen.set(wired, value).get(wired);
        }
        case 'list':
          return withFields(wired, []);
        case 'record':
          return withFields(wired, {});
        case 'error': {
          const Class = [TypeError, RangeError, SyntaxError].find(({ name }) => name === wired.name) ?? Error;
          return withFields(wired, new Class(wired.message));
        }
        case 'promise':
          return side.promiseFor!(wired.id);
        case 'yours':
          return own[wired.id];
        case 'mine':
          return wired.shape === undefined ? mirrors.get(wired.id) : mirrorOf(wired.id, wired.shape);
      }
    };
    return visit(whole);
  }

  return { encode, decode };
}
