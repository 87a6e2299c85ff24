/** Commands that a function of the scenario answers, such as `git` or `convert`. */
import { Buffer } from 'node:buffer';
import { inspect } from 'node:util';
import type { Random } from '../../../../core/ports.ts';
import { CannotRun } from '../../../cannot-run.ts';
import { SharedSocket } from '../../network/shared-socket.ts';
import type { CommandAnswer } from '../../program/command-stub.ts';
import { readNow, writeNow } from '../../program/descriptors.ts';
import type { Guest } from '../../program/guest.ts';
import { isHarmless } from '../process/signals.ts';
import { timingOf } from '../../program/timing.ts';
import type { Launch } from './child.ts';
import { Child } from './child.ts';
import type { StubCommand } from './command.ts';

interface Result {
  readonly stdout: Buffer;
  readonly stderr: Buffer;
  readonly code: number;
  readonly takesUs: number;
}

const TAKES_US = [1_000, 20_000] as const;
const READ_BYTES = 65_536;

/** Interrupts a stub that reads its input before that is complete. */
class InputMissing extends Error {}

const isOutput = (value: unknown): boolean => typeof value === 'string' || ArrayBuffer.isView(value);
const checks: { readonly [field: string]: (value: unknown) => boolean } = {
  stdout: isOutput,
  stderr: isOutput,
  code: (value) => typeof value === 'number' && value === (value & 0xff),
  takesMs: (value) => typeof value === 'number' && value >= 0 && value < Infinity,
};

function isAnswer(value: unknown): value is CommandAnswer {
  if (typeof value !== 'object' || value === null || 'then' in value) return false;
  return Object.entries(value).every(([field, one]) => one === undefined || checks[field]?.(one) === true);
}

/**
 * @param input null: it is not complete
 * @returns null if the stub needs the input
 * @throws CannotRun if the stub throws, or returns something else than an answer
 */
export function resultOf(command: StubCommand, input: Buffer | null, random: Random): Result | null {
  const { file, args, env, cwd, stub } = command;
  let given: unknown;
  try {
    given = stub({
      args,
      env,
      cwd,
      get input() {
        if (input === null) throw new InputMissing();
        return input;
      },
    });
  } catch (error) {
    if (error instanceof InputMissing) return null;
    throw new CannotRun(
      'BAD_STUB',
      `The stub of the command "${file}" threw ${String(error)}, for the arguments ${JSON.stringify(args)}.`,
      "To let the command fail, return { code: 1, stderr: 'the reason' }.",
    );
  }
  const answer = typeof given === 'string' ? { stdout: given } : given;
  if (!isAnswer(answer))
    throw new CannotRun(
      'BAD_STUB',
      `The stub of the command "${file}" returned ${inspect(given, { breakLength: Infinity })}.`,
      'Return its output as a string, or { stdout, stderr, code, takesMs } with a code from 0 to 255. It cannot be async.',
    );
  const { stdout = '', stderr = '', code = 0, takesMs } = answer;
  const takesUs = takesMs === undefined ? random.between(...TAKES_US) : Math.round(takesMs * 1000);
  return { stdout: Buffer.from(stdout), stderr: Buffer.from(stderr), code, takesUs };
}

/** Adds the output of a command to the log of its host. */
export function log({ ports }: Guest, fd: number, bytes: Buffer): void {
  for (const text of bytes.toString().split('\n'))
    if (text !== '') ports.emit({ kind: 'printed', level: fd === 1 ? 'log' : 'error', text });
}

export class StubProcess extends Child {
  readonly #releases: (() => void)[] = [];
  /** Continues with reading or writing, when a pipe has data or room. */
  #goOn: (() => void) | null = null;

  constructor(command: StubCommand, launch: Launch) {
    super(command, launch);
    for (const target of [0, 1, 2].map((fd) => this.descriptors.get(fd)))
      if (target instanceof SharedSocket) this.#releases.push(target.hold(() => this.#wake()));
    this.#after(0, () => this.#answer(command, null));
  }

  override signal(name: string): void {
    if (!isHarmless(name)) this.ends(0, name);
  }

  protected override ends(code: number, signal: string): void {
    for (const release of this.#releases) release();
    super.ends(code, signal);
  }

  #after(us: number, step: () => void): void {
    this.launch.parent.machine.later(us, () => this.hasEnded || step());
  }
  #wake(): void {
    const step = this.#goOn;
    this.#goOn = null;
    if (step !== null) this.#after(0, step);
  }

  #answer(command: StubCommand, input: Buffer | null): void {
    const result = resultOf(command, input, timingOf(this.launch.parent.ports));
    if (result === null) return this.#read(command, []);
    const { stdout, stderr, code, takesUs } = result;
    this.#after(takesUs, () =>
      this.#write(1, stdout, () => this.#write(2, stderr, () => this.ends(code, ''))),
    );
  }

  #read(command: StubCommand, chunks: Uint8Array[]): void {
    const stdin = this.descriptors.get(0)!;
    for (let chunk; (chunk = readNow(stdin, READ_BYTES)) !== null; chunks.push(chunk))
      if (chunk.length === 0) return this.#answer(command, Buffer.concat(chunks));
    this.#goOn = () => this.#read(command, chunks);
  }

  #write(fd: number, bytes: Buffer, then: () => void): void {
    const target = this.descriptors.get(fd)!;
    if (target === 'log') log(this.launch.parent, fd, bytes);
    const written = target === 'log' || bytes.length === 0 ? bytes.length : writeNow(target, bytes);
    if (written === null) this.ends(0, 'SIGPIPE');
    else if (written === bytes.length) then();
    else this.#goOn = () => this.#write(fd, bytes.subarray(written), then);
  }
}
