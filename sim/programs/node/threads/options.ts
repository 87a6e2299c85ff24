/** Checks the arguments of `new Worker`, with the errors of Node. */
import { isAbsolute, resolve } from 'node:path/posix';
import { codedError } from '../../engine/node-errors.ts';
import { unsupported } from '../../errors/errors.ts';
import { fileURLToPath } from '../../linux/file-urls.ts';
import type { EntryModule } from '../../program/program.ts';

export const SHARE_ENV = Symbol.for('nodejs.worker_threads.SHARE_ENV');

export interface WorkerOptions {
  readonly eval?: unknown;
  readonly argv?: readonly unknown[];
  readonly execArgv?: readonly string[];
  readonly env?: unknown;
  readonly workerData?: unknown;
  readonly transferList?: unknown;
  readonly stdin?: unknown;
  readonly stdout?: unknown;
  readonly stderr?: unknown;
  readonly resourceLimits?: object;
}

/** @param folder the working directory */
export function entryModuleOf(given: unknown, options: WorkerOptions, folder: string): EntryModule {
  if (options.eval) {
    if (typeof given === 'string') return { file: resolve(folder, '[worker eval]'), text: given };
    throw codedError(
      'ERR_INVALID_ARG_VALUE',
      'options.eval',
      options.eval,
      "must be false when 'filename' is not a string",
    );
  }
  if (given instanceof URL) {
    if (given.protocol !== 'data:') return { file: fileURLToPath(given) };
    throw unsupported('A Worker with a data: URL', 'Put its code in a file, or use the option eval.');
  }
  if (typeof given !== 'string')
    throw codedError('ERR_INVALID_ARG_TYPE', 'filename', ['string', 'URL'], given);
  if (!isAbsolute(given) && !/^\.\.?\//.test(given)) throw codedError('ERR_WORKER_PATH', given);
  return { file: resolve(folder, given) };
}

export function checkOptions(options: WorkerOptions): void {
  for (const name of ['execArgv', 'argv'] as const)
    if (options[name] && !Array.isArray(options[name]))
      throw codedError('ERR_INVALID_ARG_TYPE', `options.${name}`, 'Array', options[name]);
  const { env } = options;
  if (env === undefined || env === SHARE_ENV || typeof env === 'object') return;
  const types = ['object', 'undefined', 'null', 'worker_threads.SHARE_ENV'];
  throw codedError('ERR_INVALID_ARG_TYPE', 'options.env', types, env);
}

/** Node's defaults, with the limits that are given. They are only reported. */
export function limitsOf({ resourceLimits }: WorkerOptions): object {
  const usual = {
    maxYoungGenerationSizeMb: 48,
    maxOldGenerationSizeMb: 4096,
    codeRangeSizeMb: 0,
    stackSizeMb: 4,
  };
  const given = Object.entries(resourceLimits ?? {}).filter(
    ([name, mb]) => name in usual && typeof mb === 'number',
  );
  return { ...usual, ...Object.fromEntries(given) };
}
