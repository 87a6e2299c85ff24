/**
 * Takes what the user's code prints during a run. Timelines, shrinking and reports repeat a run hundreds of
 * times, and must not print it again. In a trace, each line gets its step and its host.
 */
import { Console } from 'node:console';
import fs from 'node:fs';

/** Gets whole lines, without the line break after the last. */
export type Print = (lines: string, stream: 'stdout' | 'stderr') => void;

type Members = Record<string, unknown>;

const methods =
  `assert count countReset debug dir dirxml error group groupCollapsed groupEnd info log table time timeEnd
   timeLog trace warn clear`.split(/\s+/);

/** Joins pieces of output into whole lines, because escaping and masking must see all of a line. */
export class WholeLines {
  readonly #print: (lines: string) => void;
  #rest = '';

  constructor(print: (lines: string) => void) {
    this.#print = print;
  }

  add(piece: string): void {
    const end = piece.lastIndexOf('\n');
    if (end >= 0) this.#print(this.#rest + piece.slice(0, end));
    this.#rest = end >= 0 ? piece.slice(end + 1) : this.#rest + piece;
  }

  end(): void {
    if (this.#rest !== '') this.add('\n');
  }
}

/** Where the output goes while it is taken. Null: nowhere. */
let taking: { readonly stdout: WholeLines; readonly stderr: WholeLines } | null = null;
/** Puts the real console and streams back. Null: they are in place. */
let restore: (() => void) | null = null;

/** A stand-in for the method `write` of a stream. */
export function writerOf(take: (text: string) => void): {
  write(piece: string | Uint8Array, ...others: unknown[]): boolean;
} {
  return {
    write(piece, ...others) {
      take(typeof piece === 'string' ? piece : Buffer.from(piece).toString());
      const done = others.at(-1);
      if (typeof done === 'function') (done as () => void)();
      return true;
    },
  };
}

const writers = {
  stdout: writerOf((text) => taking?.stdout.add(text)),
  stderr: writerOf((text) => taking?.stderr.add(text)),
};
const taker = new Console({
  ...(writers as unknown as NodeJS.Process),
  ignoreErrors: false,
  colorMode: false,
});
const { writeSync } = fs;
/** Loggers such as pino write to the descriptors, past the streams. */
const pastStreams = {
  writeSync(descriptor: number, piece: string | Uint8Array, ...others: unknown[]): number {
    if (descriptor !== 1 && descriptor !== 2)
      return Reflect.apply(writeSync, fs, [descriptor, piece, ...others]) as number;
    writers[descriptor === 1 ? 'stdout' : 'stderr'].write(piece);
    return Buffer.byteLength(piece);
  },
  emitWarning: (warning: string | Error): void => taker.warn(String(warning)),
};
/** While a Node program runs, these globals are its own. */
const real = { console, process, globalThis };

/** The consoles of Vitest and Jest do not write to the streams, so their methods are replaced, too. */
function replaceOutput(): () => void {
  // Jest gives its tests globals of their own.
  const ofJest = Reflect.get(real.globalThis, Symbol.for('stormglass.global')) as typeof real | undefined;
  const undo: (() => void)[] = [];
  const replace = (owner: object, name: string, source: object): void => {
    const before = (owner as Members)[name];
    (owner as Members)[name] = (source as Members)[name];
    undo.push(() => Reflect.set(owner, name, before));
  };
  for (const name of methods) replace(ofJest?.console ?? real.console, name, taker);
  replace(real.process.stdout, 'write', writers.stdout);
  replace(real.process.stderr, 'write', writers.stderr);
  replace(fs, 'writeSync', pastStreams);
  replace(real.process, 'emitWarning', pastStreams);
  return () => undo.forEach((one) => one());
}

/**
 * Takes all output until the returned function is called. Calls may be nested.
 * @param print may itself use the console. Without it, the output is dropped
 */
export function takeConsole(print: Print | undefined): () => void {
  const outer = taking;
  const isOutermost = restore === null;
  const linesOf = (stream: 'stdout' | 'stderr'): WholeLines =>
    new WholeLines((lines) => withRealConsole(() => print?.(lines, stream)));
  const own = print === undefined ? null : { stdout: linesOf('stdout'), stderr: linesOf('stderr') };
  taking = own;
  restore ??= replaceOutput();
  return () => {
    taking = outer;
    if (isOutermost) {
      restore?.();
      restore = null;
    }
    own?.stdout.end();
    own?.stderr.end();
  };
}

/** As `takeConsole`, for synchronous work. */
export function withConsole<T>(print: Print | undefined, work: () => T): T {
  const giveBack = takeConsole(print);
  try {
    return work();
  } finally {
    giveBack();
  }
}

export function silently<T>(work: () => T): T {
  return withConsole(undefined, work);
}

/** For our own output in the middle of a run. */
export function withRealConsole(work: () => void): void {
  if (restore === null) return work();
  restore();
  restore = null;
  try {
    work();
  } finally {
    restore = replaceOutput();
  }
}
