/**
 * Copies a value for another thread, with the structured clone algorithm. Ports move with the copy, and
 * shared memory stays shared.
 */
import { types } from 'node:util';
import { isObject } from '../../../../core/text/plain-data.ts';
import { isMarkedUntransferable } from '../../engine/private-parts.ts';
import { nodeError, unsupported } from '../../errors/errors.ts';
import { currentGuest } from '../../program/current.ts';
import { seenBy } from '../../program/seen-node.ts';

/**
 * The engine does not know simulated ports. It copies this property of a port instead, which holds the
 * position in the transfer list.
 */
export const PORT_MARK = '\0port';

/** The ports that move with the value that is being copied. */
let moving: readonly object[] | null = null;
const untransferable = new WeakSet<object>();
const sent = new WeakSet<SharedArrayBuffer>();

export interface Copy {
  readonly value: unknown;
  /** The ports of the transfer list, in its order. */
  readonly ports: readonly object[];
}

export function markAsUntransferable(object: unknown): void {
  if (isObject(object)) untransferable.add(object);
}

export function isMarkedAsUntransferable(object: unknown): boolean {
  return isObject(object) && untransferable.has(object);
}

/** Whether this buffer was sent or received, so that another thread may use its memory. */
export function wasSent(buffer: SharedArrayBuffer): boolean {
  return sent.has(buffer);
}

/** The getter of `PORT_MARK`. */
export function markOf(port: object): number | undefined {
  if (moving === null) return undefined;
  if (moving.includes(port)) return moving.indexOf(port);
  const message = 'Object that needs transfer was found in message but not listed in transferList';
  throw nodeError('ERR_MISSING_TRANSFERABLE_IN_TRANSFER_LIST', message, TypeError);
}

/** @param transfer a list, or an object with the list as `transfer` */
export function copyOf(value: unknown, transfer?: unknown): Copy {
  const list = listOf(transfer).filter(isTransferable);
  const buffers = list.filter((one) => types.isArrayBuffer(one));
  const ports = list.filter((one) => Object.hasOwn(one, PORT_MARK));
  if (new Set(ports).size < ports.length)
    throw new DOMException('Transfer list contains duplicate MessagePort', 'DataCloneError');
  if (buffers.length + ports.length < list.length)
    throw unsupported(
      'A transfer of something else than an ArrayBuffer or a MessagePort',
      'Send the data in messages.',
    );
  const before = moving;
  moving = ports;
  try {
    const copy = structuredClone(value, { transfer: buffers });
    // Most messages have no shared memory, so the original is rarely searched.
    if (noteShared(copy)) noteShared(value);
    return { value: copy, ports };
  } finally {
    moving = before;
  }
}

/** Puts the receiver's ports in the places of the sender's. */
export function withPorts(value: unknown, ports: readonly object[]): unknown {
  if (ports.length === 0) return value;
  const portOf = (one: unknown): unknown =>
    isObject(one) && Object.hasOwn(one, PORT_MARK) ? ports[Reflect.get(one, PORT_MARK) as number] : one;
  for (const object of objectsIn(value)) {
    if (types.isMap(object)) {
      const entries = [...object];
      object.clear();
      for (const [key, one] of entries) object.set(portOf(key), portOf(one));
    } else if (types.isSet(object)) {
      const members = [...object];
      object.clear();
      for (const one of members) object.add(portOf(one));
    } else if (!ArrayBuffer.isView(object)) {
      for (const [key, one] of Object.entries(object))
        if (portOf(one) !== one) Reflect.set(object, key, portOf(one));
    }
  }
  return portOf(value);
}

/** Short buffers share marked memory. Node 20 copies it, and later versions refuse to move it. */
function isTransferable(object: object): boolean {
  if (!isMarkedUntransferable(object) && !untransferable.has(object)) return true;
  const guest = currentGuest();
  if (guest !== null && seenBy(guest).major < 22) return false;
  throw new DOMException('Cannot transfer object of unsupported type.', 'DataCloneError');
}

function listOf(transfer: unknown): readonly object[] {
  const given =
    isObject(transfer) && !(Symbol.iterator in transfer) ? Reflect.get(transfer, 'transfer') : transfer;
  if (given === undefined || given === null) return [];
  if (!isObject(given) || !(Symbol.iterator in given))
    throw nodeError('ERR_INVALID_ARG_TYPE', 'Optional transferList argument must be an iterable', TypeError);
  const list = [...(given as Iterable<unknown>)];
  if (list.every(isObject) && !list.some((one) => types.isSharedArrayBuffer(one) || ArrayBuffer.isView(one)))
    return list;
  throw nodeError('ERR_INVALID_TRANSFER_OBJECT', 'Found invalid object in transferList', TypeError);
}

/** @returns whether the value has shared memory */
function noteShared(value: unknown): boolean {
  const buffers = [...objectsIn(value)].filter((one) => types.isSharedArrayBuffer(one));
  for (const buffer of buffers) sent.add(buffer);
  return buffers.length > 0;
}

function objectsIn(value: unknown): ReadonlySet<object> {
  const found = new Set<object>(isObject(value) ? [value] : []);
  // The loop also visits what it adds.
  for (const object of found) for (const part of partsOf(object)) if (isObject(part)) found.add(part);
  return found;
}

function partsOf(object: object): readonly unknown[] {
  if (ArrayBuffer.isView(object) || Reflect.get(object, Symbol.toStringTag) === 'WebAssembly.Memory')
    return [Reflect.get(object, 'buffer')];
  if (types.isMap(object)) return [...object].flat();
  return types.isSet(object) ? [...object] : Object.values(object);
}
