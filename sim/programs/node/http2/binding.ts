/**
 * HTTP/2 as Node's library asks its binding for it. Node's own binding sends in the real event loop, so it
 * cannot run here.
 */
import type { Binding } from '../../engine/binding.ts';
import type { Surroundings } from '../handles/handle.ts';
import { Calls } from './calls.ts';
import type { Library } from './library.ts';
import { Http2Session } from './session.ts';
import { Http2Stream } from './stream.ts';

/** @param real Node's binding. Its constants and its packed settings depend on nothing outside */
export function makeHttp2(around: Surroundings, real: Binding): Binding {
  const { settingsBuffer: shared, packSettings, refreshDefaultSettings } = real as unknown as Real;
  const copyOf = <A extends Uint32Array | Float64Array>(name: string): A =>
    (real[name] as { slice(): A }).slice().fill(0) as A;
  const settingsBuffer = copyOf<Uint32Array>('settingsBuffer');
  const buffers = {
    settingsBuffer,
    optionsBuffer: copyOf<Uint32Array>('optionsBuffer'),
    sessionState: copyOf<Float64Array>('sessionState'),
    streamState: copyOf<Float64Array>('streamState'),
  };
  const pack = (): Uint8Array => {
    shared.set(settingsBuffer);
    return packSettings();
  };
  const library = { ...buffers, packSettings: pack } as Library;
  const calls = new Calls(around.guest);
  class OwnSession extends Http2Session {
    constructor(type: number) {
      super(around, library, calls, type);
    }
  }
  type Callbacks = readonly ((...args: never[]) => unknown)[];
  return {
    ...buffers,
    Http2Session: OwnSession,
    Http2Stream,
    packSettings: pack,
    refreshDefaultSettings() {
      refreshDefaultSettings();
      settingsBuffer.set(shared);
    },
    setCallbackFunctions(...all: Callbacks) {
      const [failed, , settings, ping, headers, notSent, goaway, altsvc, origin, wantsTrailers, closed] = all;
      Object.assign(library, { failed, settings, ping, headers, notSent, goaway, altsvc, origin });
      Object.assign(library, { wantsTrailers, closed });
    },
  };
}
interface Real {
  readonly settingsBuffer: Uint32Array;
  packSettings(): Uint8Array;
  refreshDefaultSettings(): void;
}
