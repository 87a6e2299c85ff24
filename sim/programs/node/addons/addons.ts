/** `process.dlopen`: loads an allowed addon in the helper process, and gives the program its mirror. */
import { closeSync, existsSync, openSync } from 'node:fs';
import { Buffer } from 'node:buffer';
import { toNamespacedPath } from 'node:path';
import { dirname } from 'node:path/posix';
import types from 'node:util/types';
import { CannotRun } from '../../../cannot-run.ts';
import { unsupported } from '../../errors/errors.ts';
import { noteHarmless, noteSimulatorError } from '../../errors/simulator-errors.ts';
import { filesOf } from '../../load/program-files.ts';
import { outside } from '../../program/current.ts';
import { stopIfEnded } from '../../program/exit.ts';
import type { Guest } from '../../program/guest.ts';
import { trackResource } from '../../program/leaks.ts';
import { perBoot } from '../../program/per-boot.ts';
import { timingOf } from '../../program/timing.ts';
import { Connection } from './connection.ts';
import { adviceForAddon, adviceForBrokenAddon, isOptional, namesOfAddon } from './permission.ts';
import { callersOf, showRealMachine } from './real-machine.ts';
import { realPlatform } from './real-platform.ts';
import type { Answer, Invocation, Later, Outcome, Wire, WiredFunction } from './wire.ts';
import { makeWire } from './wire.ts';

/** The simulated duration of an asynchronous call. */
const TAKES_US = [1_000, 20_000] as const;
const CALLERS = 20;
const DLOPEN_FAILED = { code: 'ERR_DLOPEN_FAILED' };
const missesFile = /no such file|file is missing|unable to open|ENOENT/i;

let connection: Connection | null = null;
let boots = 0;
/** The helper has not yet heard of their end. */
const endedBoots: number[] = [];

/** Call it once for each boot, before the first module. */
export function prepareAddons(guest: Guest): void {
  const { addons = [] } = guest.program;
  if (addons.length > 0) showRealMachine(guest, realPlatform());
  (guest.globals['process'] as NodeJS.Process).dlopen = (module, path) => {
    const file = filesOf(guest.machine.project).real(path);
    const callers = callersOf(guest, CALLERS);
    const names = namesOfAddon(file, callers);
    const allowed = names.find((name) => addons.includes(name));
    if (allowed === undefined) {
      const [name] = names;
      if (name !== undefined) guest.machine.setbacks.addons.add(name);
      throw Object.assign(refusalOf(name, path, callers, guest.program), DLOPEN_FAILED);
    }
    Object.assign(module, { exports: addonsOf(guest).load(allowed, file) });
  };
}

function refusalOf(
  name: string | undefined,
  path: string,
  callers: readonly string[],
  program: Guest['program'],
): Error {
  if (name === undefined)
    return unsupported(
      `the native addon ${path}`,
      'Replace the file with the option modules of its service.',
    );
  const error = unsupported(`the native addon of ${name}`, adviceForAddon(name, program));
  if (isOptional(name, callers)) noteHarmless(error.message);
  return error;
}

const addonsOf = perBoot((guest) => new Addons(guest));

/** The addons of one boot. */
class Addons {
  readonly #guest: Guest;
  readonly #boot = (boots += 1);
  readonly #names = new Set<string>();
  readonly #wire: Wire;
  readonly #promises = new Map<number, (isError: boolean, value: unknown) => void>();
  #connection!: Connection;

  constructor(guest: Guest) {
    this.#guest = guest;
    this.#wire = makeWire({
      types,
      Buffer,
      invoke: (kind, values) => this.#invoke(kind, values),
      promiseFor: (id) =>
        new Promise((resolve, reject) => {
          this.#promises.set(id, (isError, value) => (isError ? reject : resolve)(value));
        }),
    });
    outside(() => {
      if (connection === null || connection.isLost) connection = new Connection();
      this.#connection = connection;
    })();
    trackResource(guest, { close: () => void endedBoots.push(this.#boot) });
  }

  load(name: string, file: string): unknown {
    this.#names.add(name);
    // The helper reads the file, but caches know only what this thread has opened.
    if (existsSync(file)) closeSync(openSync(file, 'r'));
    const answer = this.#ask({ kind: 'load', file: toNamespacedPath(file) });
    const value = this.#wire.decode(answer.value);
    if (!answer.isError) return value;
    const error = value as Error;
    const what = `${this.#guest.program.name}: the native addon of ${name} does not load: ${error.message}`;
    noteSimulatorError(error.message, new CannotRun('UNSUPPORTED', `${what}.`, adviceForBrokenAddon(name)));
    throw error;
  }

  #invoke(kind: Invocation['kind'], values: unknown[]): unknown {
    stopIfEnded(this.#guest);
    const buffers: Uint8Array[] = [];
    const answer = this.#ask({ kind, values: this.#wire.encode(values, buffers) });
    for (const [at, bytes] of answer.written) buffers[at]!.set(bytes);
    const value = this.#wire.decode(answer.value);
    if (answer.later.length > 0) this.#deliver(answer.later);
    if (!answer.isError) return value;
    this.#examine(value);
    throw value;
  }

  /** An addon does not see the simulated disk. A file that it misses there is not the program's mistake. */
  #examine(error: unknown): void {
    if (!types.isNativeError(error) || !missesFile.test(error.message)) return;
    const { existsSync } = this.#guest.builtin('fs');
    const path = error.message.match(/[^\s'":]+\/[^\s'":]+/g)?.find((one) => existsSync(dirname(one)));
    if (path === undefined) return;
    const what = `${this.#subject} looked for ${path} on the real disk, because it cannot see the simulated one.`;
    const next = 'Give it buffers in place of paths, or replace it with the option modules of its service.';
    noteSimulatorError(error.message, new CannotRun('UNSUPPORTED', what, next));
  }

  get #subject(): string {
    return `${this.#guest.program.name}: the native addon of ${[...this.#names].join(' or ')}`;
  }

  #ask(request: Invocation | { readonly kind: 'load'; readonly file: string }): Answer {
    let message = this.#exchange({ ...request, boot: this.#boot, endedBoots: endedBoots.splice(0) });
    while (message.kind !== 'answer')
      message = this.#exchange({ kind: 'answer', ...this.#outcomeOf(message), later: [], written: [] });
    return message;
  }

  #exchange(message: Parameters<Connection['exchange']>[0]): Answer | Invocation {
    let got!: ReturnType<Connection['exchange']>;
    outside(() => (got = this.#connection.exchange(message)))();
    if (got.kind !== 'lost') return got;
    const error = new CannotRun(
      'UNSUPPORTED',
      `${this.#subject} ${got.why}.`,
      'Only addons that compute a result can run. Replace it with the option modules of its service.',
    );
    this.#guest.cannotRun(error);
    throw error;
  }

  #outcomeOf(invocation: Invocation): Outcome {
    try {
      return { isError: false, value: this.#wire.encode(this.#callbackOf(invocation)()) };
    } catch (error) {
      return { isError: true, value: this.#wire.encode(error) };
    }
  }

  /** Values are decoded at once, because later messages refer to the objects in them. */
  #callbackOf(event: Later): () => unknown {
    if (event.kind === 'settle') {
      const value = this.#wire.decode(event.value);
      this.#examine(value);
      return () => {
        this.#promises.get(event.id)!(event.isError, value);
        this.#promises.delete(event.id);
      };
    }
    const [target, self, ...args] = this.#wire.decode(event.values) as [WiredFunction, ...unknown[]];
    this.#examine(args[0]);
    if (event.kind === 'construct') return () => Reflect.construct(target, args) as unknown;
    return () => Reflect.apply(target, self, args);
  }

  #deliver(events: readonly Later[]): void {
    const guest = this.#guest;
    const callbacks = events.map((event) => guest.bound(this.#callbackOf(event)));
    guest.work(timingOf(guest.ports).between(...TAKES_US), () => {
      for (const callback of callbacks) guest.io(callbacks, callback);
    });
  }
}
