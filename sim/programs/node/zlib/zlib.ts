/**
 * `node:zlib` without threads, because they finish at unpredictable times. Node's streams request the work as
 * usual. It is done at once, and reported a moment later.
 */
import type { Duplex } from 'node:stream';
import type { ZlibOptions } from 'node:zlib';
import real from 'node:zlib';
import { handleOf } from '../../engine/private-parts.ts';
import { currentGuest } from '../../program/current.ts';
import type { Holder } from '../../program/intercept.ts';
import { intercept } from '../../program/intercept.ts';
import { gzipAsOnLinux } from './gzip.ts';
import { noteUseOfZlib } from './other-build.ts';

const WORK_US = 100;
/** The functions that take a whole buffer and a callback. */
const ofBuffers =
  'brotliCompress brotliDecompress deflate deflateRaw gunzip gzip inflate inflateRaw unzip zstdCompress zstdDecompress'
    .split(' ')
    .filter((name) => name in real);

type HandleMethod = (this: Handle, ...args: unknown[]) => unknown;

/** Does the work for one of Node's streams. */
interface Handle {
  init: HandleMethod;
  /** Works on another thread. */
  write: HandleMethod;
  writeSync: HandleMethod;
  onerror: HandleMethod;
}

/** Once for each thread. `CompressionStream` uses it, too. */
export function interceptZlib(): void {
  const kinds = ['Deflate', 'BrotliCompress', 'BrotliDecompress', 'ZstdCompress', 'ZstdDecompress'];
  for (const kind of kinds) {
    const stream = (real as unknown as Record<string, (() => Duplex) | undefined>)[`create${kind}`]?.();
    if (stream === undefined) continue;
    interceptHandle(Object.getPrototypeOf(handleOf(stream)) as Handle);
    stream.destroy();
  }
  for (const name of ofBuffers) intercept(real as unknown as Holder, name, (_, whole) => asStream(whole));
}

/** Later releases of Node 26 compress a whole buffer in fewer steps, unless the caller asks for `info`. */
function asStream(whole: (...args: unknown[]) => unknown): () => unknown {
  return (...args: unknown[]) => {
    const [input, options, callback] = typeof args[1] === 'function' ? [args[0], undefined, args[1]] : args;
    if (typeof callback !== 'function' || (options as ZlibOptions | undefined)?.info) return whole(...args);
    const withInfo = { __proto__: Object(options) as object, info: true };
    return whole(input, withInfo, function (this: unknown, error: unknown, result?: { buffer: Buffer }) {
      Reflect.apply(callback, this, result === undefined ? [error] : [error, result.buffer]);
    });
  };
}

function interceptHandle(prototype: Handle): void {
  const { init } = prototype;
  prototype.init = function (...args) {
    const guest = currentGuest();
    const written = args.find((one) => typeof one === 'function') as HandleMethod;
    if (guest !== null) {
      noteUseOfZlib(guest);
      gzipAsOnLinux(this);
      this.write = (...chunk) => {
        const { onerror } = this;
        let problem: unknown[] | null = null;
        this.onerror = (...error) => void (problem = error);
        this.writeSync(...chunk);
        this.onerror = onerror;
        const notify = (): unknown =>
          problem === null ? written.call(this) : Reflect.apply(onerror, this, problem);
        guest.work(WORK_US, guest.bound(notify));
      };
    }
    return Reflect.apply(init, this, args);
  };
}
