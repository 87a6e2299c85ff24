/**
 * The `process` of a worker thread: the same process as that of its parent, with its own arguments,
 * environment and streams.
 */
import type { Readable, Writable } from 'node:stream';
import { codedError } from '../../engine/node-errors.ts';
import type { EntryModule } from '../../program/program.ts';
import { makeEnvironment } from '../process/environment.ts';
import type { WorkerOptions } from './options.ts';
import { SHARE_ENV } from './options.ts';

export interface Streams {
  readonly stdin: Readable;
  readonly stdout: Writable;
  readonly stderr: Writable;
}

/**
 * The properties that a new thread gets from its parent. Call it when the thread is made, because the parent
 * may change them.
 */
export function inheritedFrom(
  parent: NodeJS.Process,
  entryModule: EntryModule,
  options: WorkerOptions,
): object {
  const { pid, ppid, cwd, umask, uptime } = parent;
  const env = options.env === SHARE_ENV ? parent.env : makeEnvironment(textsOf(options.env ?? parent.env));
  // Piscina's threads block between tasks, which cannot be simulated. With its own switch, they wait for
  // messages.
  if (entryModule.file.includes('/piscina/dist/')) Object.assign(env, { PISCINA_DISABLE_ATOMICS: '1' });
  const script = entryModule.text === undefined ? entryModule.file : '[worker eval]';
  return {
    pid,
    ppid,
    cwd,
    uptime,
    env,
    argv: [parent.execPath, script, ...(options.argv ?? []).map(String)],
    execArgv: [...(options.execArgv ?? parent.execArgv)],
    chdir: () => refuse('process.chdir()'),
    abort: () => refuse('process.abort()'),
    umask: (mask?: unknown) => (mask === undefined ? umask() : refuse('Setting process.umask()')),
  };
}

export function makeThreadProcess(own: object, inherited: object, streams: Streams): void {
  Object.assign(own, inherited);
  for (const [name, value] of Object.entries(streams) as [string, unknown][])
    Object.defineProperty(own, name, { get: () => value, enumerable: true, configurable: true });
}

function textsOf(env: object): Record<string, string> {
  return Object.fromEntries(Object.entries(env).map(([name, value]) => [name, String(value)]));
}

function refuse(what: string): never {
  throw codedError('ERR_WORKER_UNSUPPORTED_OPERATION', what);
}
