/**
 * The set-up of a system: jobs, such as migrations, that run once before all seeds. They run in a process of
 * their own (`../set-up/`), whose reads no cache of this thread can hide. Runs always start from the bytes
 * that it returns, so a cached and a fresh set-up give the same hash. A set-up that may have got a real
 * secret stays in memory.
 */
import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { deserialize, serialize } from 'node:v8';
import { gunzipSync } from 'node:zlib';
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { Program, Refusal, SetUpData } from '../../../sim/programs/index.ts';
import { noteEnvFile } from '../../../sim/platform/env-files.ts';
import { realFolder, slashed } from '../../../sim/platform/real-paths.ts';
import type { Read } from '../../../sim/platform/real-reads.ts';
import { ownFile } from '../../engine/input/own-files.ts';
import { cached, digestOf, writableCache, type Made } from '../schedule/cache.ts';
import { inPhase } from '../../engine/run/phases.ts';

/** A program as plain data. Its hosts have other numbers in the set-up. */
export type PlainProgram = Omit<Program, 'names' | 'prepare' | 'setUp'>;

/** `command`: its file as the scenario names it, and its arguments. */
export type Job = PlainProgram & { readonly command: string; readonly ready?: true };

export interface SetUpOrder {
  /** The built-in servers. `kind` names their program, and `service` stands for all its replicas. */
  readonly servers: readonly (PlainProgram & { readonly kind: string; readonly service: string })[];
  readonly jobs: readonly Job[];
  /** Whether their settings hold a secret of an env file or of the environment. */
  readonly hasSecrets: boolean;
}

export type SetUpOutcome =
  | { readonly problem: Pick<CannotRun, 'code' | 'message' | 'next'> }
  /** `data`: by the name of a host, serialized and compressed. `refusals`: the jobs went on after these. */
  | {
      readonly data: ReadonlyMap<string, Uint8Array>;
      readonly refusals: readonly Refusal[];
      readonly warnings?: readonly string[];
      /** The user's files that the jobs have read. */
      readonly files?: readonly string[];
    };

/** The result of the set-up's process. */
export type SetUpResult = SetUpOutcome & {
  readonly reads: readonly Read[];
  /** The texts of the env files that jobs have read, by path. */
  readonly envFiles?: ReadonlyMap<string, string>;
};

/** The descriptor on which the process returns its result, which may hold secrets. */
export const PRIVATE_OUTPUT = 3;

const main = fileURLToPath(ownFile('scenarios/programs/set-up/main'));

export class SetUp {
  readonly #order: SetUpOrder;
  #data: ReadonlyMap<string, SetUpData> | CannotRun | null = null;
  /** Empty until `ensure` has returned. */
  refusals: readonly Refusal[] = [];
  warnings: readonly string[] = [];
  files: readonly string[] = [];

  constructor(order: SetUpOrder) {
    this.#order = order;
  }

  /** The packages whose addons its jobs may load. */
  get addons(): readonly string[] {
    return this.#order.jobs.flatMap(({ addons = [] }) => addons);
  }

  /** The first job that runs one of these programs as a server, with its place in the list. */
  serverJobOf(programs: readonly Program[]): { readonly index: number; readonly entry: string } | undefined {
    const { jobs } = this.#order;
    const index = jobs.findIndex(
      ({ entry, ready }) => ready === true && programs.some((one) => one.entry === entry),
    );
    return index < 0 ? undefined : { index, entry: jobs[index]!.entry };
  }

  /** Call it before each run. Only the first call does any work. @throws CannotRun */
  ensure(): void {
    if (this.#data === null) {
      const result = resultOf(this.#order);
      this.#data = dataIn(result);
      if ('refusals' in result) this.refusals = result.refusals;
      if ('warnings' in result) this.warnings = result.warnings;
      if ('files' in result) this.files = result.files;
    }
    if (this.#data instanceof CannotRun) throw this.#data;
  }

  dataOf(host: string): SetUpData | undefined {
    return this.#data instanceof CannotRun ? undefined : this.#data?.get(host);
  }
}

function dataIn(result: SetUpOutcome): ReadonlyMap<string, SetUpData> | CannotRun {
  if ('problem' in result)
    return new CannotRun(result.problem.code, result.problem.message, result.problem.next);
  const read = (bytes: Uint8Array) => (): unknown => deserialize(gunzipSync(bytes));
  return new Map([...result.data].map(([host, bytes]) => [host, { id: digestOf(bytes), read: read(bytes) }]));
}

function resultOf(order: SetUpOrder): SetUpOutcome {
  const entry = { name: ['setup', order], key: null, mayStore: !order.hasSecrets } as const;
  return cached(entry, () => inPhase('set up', 'the jobs of setup', () => made(order)));
}

function made(order: SetUpOrder): Made<SetUpOutcome> {
  const folder = writableCache();
  // The order goes into a file, not to the standard input: after a stat of a socket, Node's `realpathSync`
  // does not follow links.
  const ordered = join(folder, `order-${randomUUID()}`);
  writeFileSync(ordered, serialize(order), { mode: 0o600 });
  // No time limit is needed: the process stops a job that loops for ever.
  const { status, signal, stderr, output, error } = spawnSync(process.execPath, [main, ordered], {
    cwd: realFolder(),
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    maxBuffer: Infinity,
  });
  rmSync(ordered, { force: true });
  const returned = output?.[PRIVATE_OUTPUT];
  if (status === 0 && returned != null) {
    const { reads, envFiles = [], ...value } = deserialize(returned) as SetUpResult;
    for (const [path, text] of envFiles) noteEnvFile(path, text);
    if ('problem' in value) return { value, reads: null };
    const files = reads.flatMap(([look, path]) => (look === 'content' ? [slashed(path)] : []));
    return { value: { ...value, files: files.filter((file) => !file.includes('/node_modules/')) }, reads };
  }
  const printed = /^.*Error\b.*/m.exec(String(stderr))?.[0];
  const reason = error?.message ?? printed ?? `it ended with ${signal ?? `code ${status}`}`;
  const message = `The process of the set-up failed: ${reason}.`;
  const next = 'See that the machine has free memory and room on its disk, and run the command again.';
  return { value: { problem: { code: 'CANNOT_RUN', message, next } }, reads: null };
}
