/** The program of the helper process. It reads from descriptor 0, and writes to descriptor 3. */
import type * as Buffers from 'node:buffer';
import type * as Fs from 'node:fs';
import type * as Types from 'node:util/types';
import type * as V8 from 'node:v8';
import type { Answer, Invocation, Later, makeWire, Outcome, Request, Wire, WiredFunction } from './wire.ts';

/** The helper gets this function as text. */
export function serve(load: (id: string) => unknown, newWire: typeof makeWire): void {
  const process = load('node:process') as NodeJS.Process;
  const { Buffer } = load('node:buffer') as typeof Buffers;
  const { readSync, writeSync } = load('node:fs') as typeof Fs;
  const { serialize, deserialize } = load('node:v8') as typeof V8;
  const types = load('node:util/types') as typeof Types;
  const addons = new Map<string, unknown>();
  const wires = new Map<number, Wire>();
  /** The boot whose request is being served. */
  let served = -1;
  /** How many calls of the addon have not returned. */
  let depth = 0;
  let later: Later[] = [];

  function read(length: number): Buffers.Buffer {
    const bytes = Buffer.alloc(length);
    for (let at = 0; at < length;) {
      const count = readSync(0, bytes, at, length - at, null);
      if (count === 0) process.exit(0);
      at += count;
    }
    return bytes;
  }
  const receive = (): Request | Answer => deserialize(read(read(4).readUInt32LE())) as Request | Answer;

  function send(message: Answer | Invocation): void {
    const body = serialize(message);
    const bytes = Buffer.concat([Buffer.alloc(4), body]);
    bytes.writeUInt32LE(body.length);
    for (let at = 0; at < bytes.length;) at += writeSync(3, bytes, at);
  }

  /** The addon calls the program before it returns, and the program may call the addon in turn. */
  function callBack(wire: Wire, invocation: Invocation): unknown {
    send(invocation);
    let message = receive();
    for (; message.kind !== 'answer'; message = receive()) send(begin(message)([]));
    const value = wire.decode(message.value);
    if (message.isError) throw value;
    return value;
  }

  function wireOf(boot: number): Wire {
    const known = wires.get(boot);
    if (known !== undefined) return known;
    const wire: Wire = newWire({
      types,
      Buffer,
      invoke(kind, values) {
        if (boot !== served) return undefined;
        const invocation = { kind, values: wire.encode(values) };
        return depth > 0 ? callBack(wire, invocation) : void later.push(invocation);
      },
      watch(promise, id) {
        const settle = (isError: boolean) => (value: unknown) => {
          if (boot === served) later.push({ kind: 'settle', id, isError, value: wire.encode(value) });
        };
        promise.then(settle(false), settle(true));
      },
    });
    wires.set(boot, wire);
    return wire;
  }

  /** Once for each file, because not every addon can be loaded twice. */
  function addonAt(file: string): unknown {
    if (!addons.has(file)) {
      const module = { exports: {} };
      process.dlopen(module, file);
      addons.set(file, module.exports);
    }
    return addons.get(file);
  }

  /** Runs the synchronous part of a request. @returns makes its answer */
  function begin(request: Request): (later: readonly Later[]) => Answer {
    for (const boot of request.endedBoots) wires.delete(boot);
    const wire = wireOf((served = request.boot));
    const buffers: Uint8Array[] = [];
    const values = request.kind === 'load' ? [] : wire.decode(request.values, buffers);
    const [target, self, ...args] = values as [WiredFunction, ...unknown[]];
    const before = buffers.map((bytes) => Buffer.from(bytes));
    const run = (): unknown => {
      if (request.kind === 'load') return addonAt(request.file);
      return request.kind === 'call' ? Reflect.apply(target, self, args) : Reflect.construct(target, args);
    };
    let outcome: Outcome;
    depth += 1;
    try {
      outcome = { isError: false, value: wire.encode(run()) };
    } catch (error) {
      outcome = { isError: true, value: wire.encode(error) };
    }
    depth -= 1;
    return (events) => {
      const written = [...buffers.entries()].filter(([at, bytes]) => !before[at]!.equals(bytes));
      return { kind: 'answer', ...outcome, later: events, written };
    };
  }

  // Node emits `beforeExit` when its event loop is empty: all that the call has started is done.
  function serveNext(): void {
    const answer = begin(receive() as Request);
    setImmediate(() => {});
    process.once('beforeExit', () => {
      send(answer(later));
      later = [];
      setImmediate(serveNext);
    });
  }
  serveNext();

  // An addon that never rests must not outlive the simulation.
  const { ppid } = process;
  setInterval(() => process.ppid === ppid || process.exit(0), 1_000).unref();
}
