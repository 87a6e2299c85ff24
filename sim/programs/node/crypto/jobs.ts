/**
 * Random numbers and derived keys. Node's library gives such jobs to other threads. Here they are done at
 * once, and reported after a time.
 */
import type { Binding } from '../../engine/binding.ts';
import type { Guest } from '../../program/guest.ts';
import { remembered } from './derived-keys.ts';
import { fillFrom } from './numbers.ts';

type JobCallback = (...args: unknown[]) => unknown;
type Result = readonly [error: unknown, value?: unknown];
interface Job {
  run(): Result | void;
}
type JobClass = new (mode: number, ...args: unknown[]) => Job;

/** The duration of jobs, in microseconds. */
const durations = { RandomBytesJob: 20, PBKDF2Job: 20_000, ScryptJob: 50_000, HKDFJob: 100 } as const;

export function makeCryptoJobs(guest: Guest, real: Binding): Binding {
  const { kCryptoJobSync: SYNC } = real as { readonly kCryptoJobSync: number };
  const fill = fillFrom(guest.ports.random);
  const simulated = (us: number, make: (...args: unknown[]) => Job): JobClass =>
    class {
      readonly #mode: number;
      readonly #job: Job;
      declare ondone?: JobCallback;
      constructor(mode: number, ...args: unknown[]) {
        this.#mode = mode;
        this.#job = make(...args);
      }
      run(): Result | void {
        if (this.#mode === SYNC) return this.#job.run();
        const notify = guest.bound(() => void this.ondone!(...(this.#job.run() as Result)));
        guest.work(us, notify);
      }
    };
  const nodes = (name: keyof typeof durations): JobClass =>
    simulated(durations[name], (...args) => new (real[name] as JobClass)(SYNC, ...args));
  const remembering = (name: keyof typeof durations): JobClass =>
    simulated(durations[name], (...args) => {
      // It refuses wrong arguments at once.
      const job = new (real[name] as JobClass)(SYNC, ...args);
      return { run: () => resultOf(job, [name, ...args]) };
    });
  const draw = (buffer: unknown, offset: unknown, size: unknown): Job => ({
    run() {
      const { buffer: whole, byteOffset } = ArrayBuffer.isView(buffer)
        ? buffer
        : { buffer: buffer as ArrayBuffer, byteOffset: 0 };
      fill(new Uint8Array(whole, byteOffset + (offset as number), size as number));
      return [undefined];
    },
  });
  return {
    RandomBytesJob: simulated(durations.RandomBytesJob, draw),
    randomFillSync: (...args: Parameters<typeof draw>) => void draw(...args).run(),
    PBKDF2Job: remembering('PBKDF2Job'),
    ScryptJob: remembering('ScryptJob'),
    HKDFJob: nodes('HKDFJob'),
  };
}

function resultOf(job: Job, inputs: readonly unknown[]): Result {
  let own: Result | undefined;
  const bytes = remembered(inputs, () => {
    own = job.run() as Result;
    return own[0] === undefined ? (own[1] as ArrayBuffer) : null;
  });
  return own ?? [undefined, bytes];
}
