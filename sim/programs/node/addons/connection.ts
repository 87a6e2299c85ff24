/** Starts the helper process, and exchanges messages with it while this thread is blocked. */
import type * as Buffers from 'node:buffer';
import type * as Processes from 'node:child_process';
import process from 'node:process';
import { deserialize, serialize } from 'node:v8';
import type * as Threads from 'node:worker_threads';
import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { heartbeat } from '../../../heartbeat.ts';
import { serve } from './helper.ts';
import type { Answer, Invocation, Request } from './wire.ts';
import { makeWire } from './wire.ts';

/** In real time, for one call with all that it starts. */
const LIMIT_MS = 60_000;
const STEP_MS = 200;

interface Shared {
  readonly port: Threads.MessagePort;
  /** Counts the messages of the relay. */
  readonly sent: Int32Array;
  readonly source: string;
}

/** The helper is gone. The text says why, as the end of a sentence about the addon. */
interface Lost {
  readonly kind: 'lost';
  readonly why: string;
}

export class Connection {
  readonly #port: Threads.MessagePort;
  readonly #sent = new Int32Array(new SharedArrayBuffer(4));
  #lost: Lost | null = null;

  constructor() {
    const { port1, port2: port } = new MessageChannel();
    this.#port = port1;
    const source = `(${String(serve)})(require, ${String(makeWire)})`;
    const workerData: Shared = { port, sent: this.#sent, source };
    // The user's preloads are not meant for the helper.
    const env = { ...process.env, NODE_OPTIONS: '' };
    const options = { eval: true, workerData, transferList: [port], execArgv: [], env };
    new Worker(`(${String(relay)})(require)`, options).unref();
  }

  get isLost(): boolean {
    return this.#lost !== null;
  }

  exchange(message: Request | Answer): Answer | Invocation | Lost {
    if (this.#lost !== null) return this.#lost;
    this.#port.postMessage(serialize(message));
    for (let waitedMs = 0; waitedMs < LIMIT_MS;) {
      const count = Atomics.load(this.#sent, 0);
      const got = receiveMessageOnPort(this.#port)?.message as Uint8Array | string | undefined;
      if (typeof got === 'string') return this.#lose(got);
      if (got !== undefined) return deserialize(got) as Answer | Invocation;
      if (Atomics.wait(this.#sent, 0, count, STEP_MS) === 'timed-out') waitedMs += STEP_MS;
      heartbeat();
    }
    return this.#lose(`still worked or waited ${LIMIT_MS / 1000} s after a call`);
  }

  #lose(why: string): Lost {
    this.#port.close();
    return (this.#lost = { kind: 'lost', why });
  }
}

/** A thread gets this function as text. On the pipes, each message follows its length. */
function relay(load: (id: string) => unknown): void {
  const { Buffer } = load('node:buffer') as typeof Buffers;
  const { spawn } = load('node:child_process') as typeof Processes;
  const { execPath } = load('node:process') as NodeJS.Process;
  const { port, sent, source } = (load('node:worker_threads') as typeof Threads).workerData as Shared;
  const post = (message: Uint8Array | string): void => {
    port.postMessage(message);
    Atomics.add(sent, 0, 1);
    Atomics.notify(sent, 0);
  };
  const helper = spawn(execPath, ['-e', source], { stdio: ['pipe', 'ignore', 'ignore', 'pipe'] });
  helper.on('error', (error) => post(`could not be started (${error.message})`));
  helper.on('close', (code, signal) => post(`ended its process with ${signal ?? `exit code ${code}`}`));
  // `close` reports the end.
  helper.stdin!.on('error', () => {});
  port.on('close', () => helper.kill('SIGKILL'));
  port.on('message', (body: Uint8Array) => {
    const head = Buffer.alloc(4);
    head.writeUInt32LE(body.length);
    helper.stdin!.write(Buffer.concat([head, body]));
  });
  // The helper sends one message, and then waits.
  let chunks: Uint8Array[] = [];
  let length = 0;
  helper.stdio[3]!.on('data', (chunk: Uint8Array) => {
    chunks.push(chunk);
    length += chunk.length;
    if (length < 4 || length < 4 + Buffer.concat(chunks, 4).readUInt32LE()) return;
    post(Buffer.concat(chunks).subarray(4));
    [chunks, length] = [[], 0];
  });
}
