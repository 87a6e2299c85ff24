/** Makes a program's instance of Node's library take the branches for Linux. */
import process from 'node:process';
import { fileURLToPath, pathToFileURL } from '../linux/file-urls.ts';
import { signals } from '../linux/numbers.ts';
import { internals } from './internals.ts';

/** The thread's `process`, for modules that need nothing of the program's. */
export const processOnLinux = Object.create(process, { platform: { value: 'linux' } }) as object;

/** Properties that replace those of `internal/util`. */
export const utilOnLinux: PropertyDescriptorMap = {
  isWindows: { value: false },
  isMacOS: { value: false },
  convertToValidSignal: { value: numberOfSignal },
};

function numberOfSignal(signal: unknown): number {
  if (typeof signal === 'number' && Object.values(signals).includes(signal)) return signal;
  const number = typeof signal === 'string' ? signals[signal.toUpperCase()] : undefined;
  if (number !== undefined) return number;
  const { codes } = internals().require('internal/errors') as {
    readonly codes: { readonly ERR_UNKNOWN_SIGNAL: new (signal: unknown) => Error };
  };
  throw new codes.ERR_UNKNOWN_SIGNAL(signal);
}

/** `internal/url` */
export function urlOnLinux(): object {
  const real = internals().require('internal/url') as { isURL(given: unknown): given is URL };
  const toPathIfFileURL = (given: unknown): unknown => (real.isURL(given) ? fileURLToPath(given) : given);
  return Object.create(real, {
    fileURLToPath: { value: fileURLToPath },
    pathToFileURL: { value: pathToFileURL },
    toPathIfFileURL: { value: toPathIfFileURL },
  }) as object;
}
