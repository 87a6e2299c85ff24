/** Settings of Node's modules that all programs of a thread share. */
import buffer from 'node:buffer';
import { EventEmitter } from 'node:events';
import { getDefaultHighWaterMark, setDefaultHighWaterMark } from 'node:stream';
import { inspect } from 'node:util';

const emitter = EventEmitter as unknown as { defaultMaxListeners: number; captureRejections: boolean };
const sizes = buffer as unknown as { INSPECT_MAX_BYTES: number };
const inspection = inspect.defaultOptions as unknown as Record<string, unknown>;

/** This setting only decides when Node warns. So it disturbs no other program. */
export const ofWarnings = 'EventEmitter.defaultMaxListeners';

/** Each setting is a property that reads and writes it. */
export const settings: Record<string, unknown> = {
  get 'EventEmitter.defaultMaxListeners'() {
    return emitter.defaultMaxListeners;
  },
  set 'EventEmitter.defaultMaxListeners'(value: number) {
    emitter.defaultMaxListeners = value;
  },
  get 'EventEmitter.captureRejections'() {
    return emitter.captureRejections;
  },
  set 'EventEmitter.captureRejections'(value: boolean) {
    emitter.captureRejections = value;
  },
  get 'buffer.INSPECT_MAX_BYTES'() {
    return sizes.INSPECT_MAX_BYTES;
  },
  set 'buffer.INSPECT_MAX_BYTES'(value: number) {
    sizes.INSPECT_MAX_BYTES = value;
  },
  get 'stream.getDefaultHighWaterMark(true)'() {
    return getDefaultHighWaterMark(true);
  },
  set 'stream.getDefaultHighWaterMark(true)'(value: number) {
    setDefaultHighWaterMark(true, value);
  },
  get 'stream.getDefaultHighWaterMark(false)'() {
    return getDefaultHighWaterMark(false);
  },
  set 'stream.getDefaultHighWaterMark(false)'(value: number) {
    setDefaultHighWaterMark(false, value);
  },
};
for (const name of Object.keys(inspection))
  Object.defineProperty(settings, `util.inspect.defaultOptions.${name}`, {
    get: () => inspection[name],
    set: (value) => void (inspection[name] = value),
    enumerable: true,
  });

const usual = { ...settings };

/** The settings of other code of the thread, while a run lasts. */
let outside: typeof settings | null = null;

/** Gives programs the usual settings. */
export function settleSettings(): void {
  outside ??= { ...settings };
  Object.assign(settings, usual);
}

/** Gives other code its settings back. */
export function unsettleSettings(): void {
  Object.assign(settings, outside);
  outside = null;
}
