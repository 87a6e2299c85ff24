/**
 * `node:zlib` without threads, because they finish at unpredictable times. Node's streams request the work as usual. It is done
 * at once, and reported a moment later.
 */
import real from 'node:zlib';
import type { ZlibOptions } from 'node:zlib';
import { machineAtWork } from '../at-work.ts';
import { share } from '../share.ts';
import type { Holder } from '../share.ts';
import { withoutNewer } from './surface.ts';

const WORK_US = 100;
/** The functions that take a whole buffer and a callback. */
const ofBuffers =
  'brotliCompress brotliDecompress deflate deflateRaw gunzip gzip inflate inflateRaw unzip'.split(' ');

type Call = (this: Handle, ...args: unknown[]) => unknown;

/** Does the work for one of Node's streams. */
interface Handle {
  init: Call;
  /** Works on another thread. */
  write: Call;
  writeSync: Call;
  onerror: Call;
}

export function makeZlib(): object {
  return withoutNewer('zlib', real);
}

/** Once for each thread. `CompressionStream` uses it, too. */
export function shareZlib(): void {
  for (const stream of [real.createDeflate(), real.createBrotliCompress(), real.createBrotliDecompress()]) {
    shareHandle(Object.getPrototypeOf((stream as unknown as { _handle: object })._handle) as Handle);
    stream.destroy();
  }
  for (const name of ofBuffers) share(real as unknown as Holder, name, (_, whole) => asStream(whole));
}

/** Newer versions of Node compress a whole buffer in fewer steps, unless the caller asks for `info`. */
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

function shareHandle(prototype: Handle): void {
  const { init } = prototype;
  prototype.init = function (...args) {
    const machine = machineAtWork();
    const written = args.find((one) => typeof one === 'function') as Call;
    if (machine !== null) {
      this.write = (...chunk) => {
        const { onerror } = this;
        let problem: unknown[] | null = null;
        this.onerror = (...error) => void (problem = error);
        this.writeSync(...chunk);
        this.onerror = onerror;
        const tell = (): unknown =>
          problem === null ? written.call(this) : Reflect.apply(onerror, this, problem);
        machine.work(WORK_US, machine.bound(tell));
      };
    }
    return Reflect.apply(init, this, args);
  };
}
