/** Settings of a connection, as they travel, and as Node's library reads and writes them in an array. */
import type { Buffer } from 'node:buffer';

export interface Settings {
  headerTableSize: number;
  enablePush: number;
  initialWindowSize: number;
  maxFrameSize: number;
  maxConcurrentStreams: number;
  maxHeaderListSize: number;
  enableConnectProtocol: number;
}

const UNLIMITED = 0xffff_ffff;

/** The setting's number in frames. */
export const MAX_CONCURRENT_STREAMS = 3;

/** The names in the order of Node's array, with their numbers in frames. */
const known: readonly (readonly [name: keyof Settings, id: number])[] = [
  ['headerTableSize', 1],
  ['enablePush', 2],
  ['initialWindowSize', 4],
  ['maxFrameSize', 5],
  ['maxConcurrentStreams', MAX_CONCURRENT_STREAMS],
  ['maxHeaderListSize', 6],
  ['enableConnectProtocol', 8],
];

/**
 * Where Node's array holds the number of settings that only programs know. Their numbers and values follow.
 */
const CUSTOM_AT = known.length + 1;

/** These settings apply before the other end has sent any. */
export function initialSettings(): Settings {
  return {
    headerTableSize: 4096,
    enablePush: 1,
    initialWindowSize: 65_535,
    maxFrameSize: 16_384,
    maxConcurrentStreams: UNLIMITED,
    maxHeaderListSize: UNLIMITED,
    enableConnectProtocol: 0,
  };
}

/** Whether only programs know it. */
export function isCustom(id: number): boolean {
  return !known.some(([, number]) => number === id);
}

export type Change = readonly [id: number, value: number];

/** @param payload of a frame */
export function changesIn(payload: Buffer): readonly Change[] {
  const all: Change[] = [];
  for (let at = 0; at + 6 <= payload.length; at += 6)
    all.push([payload.readUInt16BE(at), payload.readUInt32BE(at + 2)]);
  return all;
}

export function apply(settings: Settings, changes: readonly Change[]): void {
  for (const [id, value] of changes) {
    const name = known.find(([, number]) => number === id)?.[0];
    if (name !== undefined) settings[name] = value;
  }
}

/** @param custom settings that only programs know */
export function showIn(array: Uint32Array, settings: Settings, custom: readonly Change[]): void {
  known.forEach(([name], i) => void (array[i] = settings[name]));
  array[CUSTOM_AT] = custom.length;
  custom.forEach((change, i) => array.set(change, CUSTOM_AT + 1 + 2 * i));
}

/** Which settings of the other end a program wants to know, beside the usual ones. */
export function customIn(array: Uint32Array): readonly number[] {
  return Array.from({ length: array[CUSTOM_AT]! }, (_, i) => array[CUSTOM_AT + 1 + 2 * i]!);
}
