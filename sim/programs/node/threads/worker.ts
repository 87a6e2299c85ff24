/** The class `Worker` of one program. */
import { EventEmitter } from 'node:events';
import { Readable, Writable } from 'node:stream';
import { unsupported } from '../../errors/errors.ts';
import type { ActiveHandle } from '../../program/active-resources.ts';
import { stopIfEnded } from '../../program/exit.ts';
import type { Guest } from '../../program/guest.ts';
import type { Port } from './channels.ts';
import { channelsOf } from './channels.ts';
import { Mailbox } from './mailbox.ts';
import type { WorkerOptions } from './options.ts';
import { checkOptions, entryModuleOf } from './options.ts';
import { startThread } from './start.ts';
import type { Thread } from './thread.ts';
import { threadOf } from './thread.ts';

export function makeWorkerClass(guest: Guest): unknown {
  const { portOf, receiveMessageOnPort } = channelsOf(guest);
  const process = guest.globals['process'] as NodeJS.Process;

  return class Worker extends EventEmitter {
    /** Nothing measures how busy a simulated thread is. */
    readonly performance = { eventLoopUtilization: (): object => ({ idle: 0, active: 0, utilization: 0 }) };
    readonly #inUse: ActiveHandle = {
      resource: 'Worker',
      keepsRunning: true,
      hasRef: () => true,
      user: this,
    };
    readonly #output = { stdout: new Readable({ read() {} }), stderr: new Readable({ read() {} }) };
    readonly #stdin: Writable | null;
    readonly #port: Port;
    readonly #terminate: () => void;
    /** Null after the event `exit`. */
    #thread: Thread | null;

    constructor(file: unknown, options: WorkerOptions = {}) {
      super();
      stopIfEnded(guest);
      checkOptions(options);
      const entryModule = entryModuleOf(file, options, process.cwd());
      const [own, theirs] = Mailbox.pair();
      const { thread, input, terminate } = startThread(threadOf(guest), entryModule, options, theirs, {
        online: guest.bound(() => void this.emit('online')),
        printed: (name, chunk) =>
          void (options[name] ? this.#output[name].push(chunk) : process[name].write(chunk)),
        failed: guest.bound((error: unknown) => void this.emit('error', error)),
        exited: guest.bound((code: number) => this.#exited(code)),
      });
      this.#thread = thread;
      this.#terminate = terminate;
      this.#stdin = options.stdin ? inputTo(input) : null;
      this.#port = portOf(own).on('message', (value) => this.emit('message', value));
      this.#port.unref();
      guest.activeResources.handles.add(this.#inUse);
      // As on Node, the first listener for messages keeps the program running, even after `unref`.
      const isOnly = (name: unknown): boolean => name === 'message' && this.listenerCount(name) === 0;
      this.on('newListener', (name) => isOnly(name) && this.#port.ref());
      this.on('removeListener', (name) => isOnly(name) && this.#port.unref());
      process.nextTick(() => (process as EventEmitter).emit('worker', this));
    }

    get threadId(): number {
      return this.#thread?.id ?? -1;
    }
    get resourceLimits(): object {
      return { ...this.#thread?.resourceLimits };
    }
    get stdin(): Writable | null {
      return this.#stdin;
    }
    get stdout(): Readable {
      return this.#output.stdout;
    }
    get stderr(): Readable {
      return this.#output.stderr;
    }

    postMessage(value: unknown, transfer?: unknown): void {
      if (this.#thread !== null) this.#port.postMessage(value, transfer);
    }
    terminate(): Promise<number | undefined> {
      if (this.#thread === null) return Promise.resolve(undefined);
      this.ref();
      this.#terminate();
      return new Promise((resolve) => this.once('exit', resolve));
    }
    ref(): void {
      if (this.#thread === null) return;
      guest.activeResources.handles.add(this.#inUse);
      this.#port.ref();
    }
    unref(): void {
      guest.activeResources.handles.delete(this.#inUse);
      this.#port.unref();
    }
    getHeapSnapshot(): never {
      throw unsupported('Worker.getHeapSnapshot', 'Leave it out in simulated runs.');
    }

    #exited(code: number): void {
      const port = this.#port;
      for (let last = receiveMessageOnPort(port); last !== undefined; last = receiveMessageOnPort(port))
        this.emit('message', last.message);
      this.unref();
      port.close();
      this.#thread = null;
      for (const stream of Object.values(this.#output)) stream.push(null);
      this.emit('exit', code);
      this.removeAllListeners();
    }
  };
}

function inputTo(input: (chunk: Buffer | null) => void): Writable {
  return new Writable({
    write(chunk: Buffer, _encoding, done) {
      input(Buffer.from(chunk));
      done();
    },
    final(done) {
      input(null);
      done();
    },
  });
}
