/** Turns a command into data that JSON can hold without loss, in the format of core/text/exact-command.ts. */
import { types } from 'node:util';
import { ExtData } from '@msgpack/msgpack';
import { BYTES, FORMS, OPAQUE } from '../../../core/text/exact-command.ts';
import { isObject } from '../../../core/text/plain-data.ts';

/** An object with `toJSON` may hide a cycle or a whole connection in fields that lie deeper. */
const OWN_DEPTH_MAX = 4;

/** The first form must be the one that loses nothing. */
export function anyOf(...forms: readonly unknown[]): object {
  return { [FORMS]: forms };
}

/** Dates, `undefined` and `NaN` become what JSON makes of them, because a log in JSON keeps no more. */
export function exactData(value: unknown): unknown {
  if (typeof value === 'bigint') return anyOf(`${value}`, Number(value), `${value}n`, ...ownJsonOf(value));
  if (!isObject(value)) return value;
  if (Array.isArray(value)) return value.map(exactData);
  if (types.isUint8Array(value)) return exactBytes(value);
  if (value instanceof ExtData) return { [OPAQUE]: [value.type, exactData(value.data)] };
  const forms = [...ownJsonOf(value), ...formsOf(value)];
  return forms.length === 1 ? forms[0] : anyOf(...forms);
}

/** What its method `toJSON` returns, if it has one. Many programs give one to bigints. */
function ownJsonOf(value: unknown): unknown[] {
  const { toJSON } = value as { toJSON?: unknown };
  if (typeof toJSON !== 'function') return [];
  const json: unknown = toJSON.call(value, '');
  // JSON does not ask the result for its own JSON. It may be the object itself.
  return [isObject(json) && 'toJSON' in json ? exactFields(json) : exactData(json)];
}

/** JSON makes `{}` of a Map, a Set and an ArrayBuffer. Other encodings keep their content. */
function formsOf(value: object): unknown[] {
  if (types.isMap(value)) {
    const pairs = exactData([...value]);
    const keys = [...value.keys()];
    if (keys.some(isObject)) return [pairs, {}];
    const fields = exactFields(Object.fromEntries(value as Map<string, unknown>));
    return keys.every((key) => typeof key === 'string') ? [fields, pairs, {}] : [pairs, fields, {}];
  }
  if (types.isSet(value)) return [exactData([...value]), {}];
  if (types.isAnyArrayBuffer(value)) return [exactBytes(new Uint8Array(value)), {}];
  if (ArrayBuffer.isView(value))
    return [exactBytes(value), exactFields(value), exactData(Object.values(value))];
  if (types.isBoxedPrimitive(value)) return [exactData(value.valueOf())];
  if (typeof (value as { toJSON?: unknown }).toJSON !== 'function') return [exactFields(value)];
  // MessagePack ignores `toJSON`, and sends the fields.
  return Object.keys(value).length > 0 && isShallow(value, OWN_DEPTH_MAX) ? [exactFields(value)] : [];
}

function exactFields(value: object): object {
  const fields = Object.entries(value).filter(([, one]) => typeof one !== 'function');
  return Object.fromEntries(fields.map(([name, one]) => [name, exactData(one)]));
}

function exactBytes({ buffer, byteOffset, byteLength }: ArrayBufferView): object {
  return { [BYTES]: Buffer.from(buffer, byteOffset, byteLength).toString('base64') };
}

function isShallow(value: unknown, depth: number): boolean {
  if (!isObject(value) || ArrayBuffer.isView(value)) return true;
  return depth > 0 && Object.values(value).every((one) => isShallow(one, depth - 1));
}
