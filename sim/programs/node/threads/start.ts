/** Starts a worker thread, and connects it with its parent. */
import { Readable, Writable } from 'node:stream';
import { codedError } from '../../engine/node-errors.ts';
import { errorCopies } from '../../engine/private-parts.ts';
import { canRunPromises, watchPromises } from '../../engine/queues.ts';
import type { Guest } from '../../program/guest.ts';
import type { EntryModule, Program } from '../../program/program.ts';
import { timingOf } from '../../program/timing.ts';
import { channelsOf } from './channels.ts';
import { copyOf } from './clone.ts';
import type { Mailbox } from './mailbox.ts';
import type { WorkerOptions } from './options.ts';
import { limitsOf } from './options.ts';
import { inheritedFrom, makeThreadProcess } from './thread-process.ts';
import { Thread } from './thread.ts';

/** The time until a new thread runs its first module. */
const START_US = [5_000, 40_000] as const;

/** The parent's side. Each is called in a callback of the parent. */
export interface Listener {
  online(): void;
  printed(stream: 'stdout' | 'stderr', chunk: Buffer): void;
  failed(error: unknown): void;
  exited(code: number): void;
}

export interface StartedThread {
  readonly thread: Thread;
  readonly terminate: () => void;
  /** @param chunk null: the input ends */
  readonly input: (chunk: Buffer | null) => void;
}

/** @param mailbox the one of the thread's `parentPort` */
export function startThread(
  parent: Thread,
  entryModule: EntryModule,
  options: WorkerOptions,
  mailbox: Mailbox,
  listener: Listener,
): StartedThread {
  const { guest, process } = parent;
  const inherited = inheritedFrom(guest.globals['process'] as NodeJS.Process, entryModule, options);
  const environmentData = copyOf(parent.environmentData).value as Map<unknown, unknown>;
  const data = channelsOf(guest).pack(options.workerData, options.transferList);
  const notify = (callback: () => void): void => {
    const atUs = thread.nowUs;
    thread.signal(parent, () => thread.livedAt(atUs) && callback());
  };
  const stdin = new Readable({ read() {} });
  const output = (stream: 'stdout' | 'stderr'): Writable =>
    new Writable({
      write(chunk: Buffer, _encoding, done) {
        const copy = Buffer.from(chunk);
        if (!thread.guest.hasEnded) notify(() => listener.printed(stream, copy));
        done();
      },
    });
  /** A thread's input keeps it running from the first read. */
  let endInput = (): void => {};
  let hasBooted = false;

  const prepare = (own: Guest): void => {
    hasBooted = true;
    const { portOf, unpack } = channelsOf(own);
    const streams = { stdin, stdout: output('stdout'), stderr: output('stderr') };
    makeThreadProcess(own.globals['process'] as object, inherited, streams);
    thread.parentPort = portOf(mailbox);
    thread.workerData = unpack(data);
    if (options.stdin)
      stdin._read = () => {
        endInput();
        endInput = own.activeResources.begin();
      };
    else stdin.push(null);
    notify(listener.online);
  };
  const failed = (error: unknown): void => {
    const copy = copyOfError(error);
    notify(() => listener.failed(copy()));
  };
  const { entry, name, names } = guest.program;
  // The entry stays that of the process, because it decides which project is on the disk.
  const program: Program = {
    entry,
    name,
    names,
    env: {},
    argv: [],
    restartMs: null,
    thread: process.lastId + 1,
    entryModule,
    prepare,
    failed,
  };
  const afterUs = timingOf(guest.ports).between(...START_US);
  const startsAtUs = guest.clockUs + afterUs;
  const started = guest.start(program, startsAtUs - guest.ports.clock.monotonicUs(), ({ code }) => {
    if (!hasBooted) for (const one of [mailbox, ...data.moved]) one.close(thread);
    notify(() => listener.exited(code));
  });

  if (process.lastId === 0) watchPromises(guest);
  process.lastId += 1;
  const thread = new Thread(started, process, process.lastId, startsAtUs);
  thread.environmentData = environmentData;
  thread.resourceLimits = limitsOf(options);
  guest.life.atEnd(() => thread.terminate(parent));
  // Listeners of `exit` may wait for threads, whose promises must then be able to run.
  if (parent.id === 0) guest.life.postponeExitIf(() => process.all.size > 1 && !canRunPromises());

  const input = (chunk: Buffer | null): void =>
    parent.signal(thread, () => {
      endInput();
      stdin.push(chunk);
    });
  const terminate = (): void => {
    const { hasEnded } = thread;
    // The thread's own end was ahead of the parent's clock, and no longer counts.
    if (thread.terminate(parent) && hasEnded) notify(() => listener.exited(1));
  };
  return { thread, input, terminate };
}

/**
 * Keeps the class and the properties of an error, which a structured clone does not.
 * @returns makes the parent's copy
 */
function copyOfError(error: unknown): () => unknown {
  const copies = errorCopies();
  try {
    const bytes = copies.serializeError(error);
    return () => copies.deserializeError(bytes);
  } catch {
    return () => codedError('ERR_WORKER_UNSERIALIZABLE_ERROR');
  }
}
