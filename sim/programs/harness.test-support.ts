/** Runs programs in a simulated world, for the tests of `sim/programs` and `sim/programs/servers`. */
import { existsSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Observation } from '../../core/ports.ts';
import type { Fault } from '../faults/faults.ts';
import type { Episode, WorldPlan } from '../plan.ts';
import { inUtc } from '../platform/utc.ts';
import { ProcessFailure } from '../runtime.ts';
import { protocols } from './servers/index.ts';
import { World } from '../world.ts';
import { CannotRun } from '../cannot-run.ts';
import { Kernel, machineCodec, takeRefusals, withPrograms } from './index.ts';
import type { Program } from './index.ts';
import { trustingProcesses } from '../world-spec.ts';
import { projectWith as outsideWith } from '../../dev/build/folders.ts';

/** The contents of files, by path. */
export interface Files {
  readonly [path: string]: string;
}

/** The program of one host. */
export interface Host extends Partial<Omit<Program, 'entry' | 'name' | 'names'>> {
  /** The program's first file, relative to the folder of the run. */
  readonly file: string;
}

export interface PlannedFault {
  /** One of `sim/faults/nemesis/`, such as `crash` or `powerCut`. */
  readonly fault: Fault;
  readonly hosts: readonly string[];
  readonly atMs: number;
  readonly forMs: number;
  readonly args?: Episode['args'];
}

export interface RunOptions {
  /** Default: 1. */
  readonly seed?: number;
  /** In virtual time. Default: 20 s. */
  readonly durationMs?: number;
  readonly faults?: readonly PlannedFault[];
  /** A program may fail, or catch a refusal of the simulator. The run then returns that as its `error`. */
  readonly mayFail?: boolean;
  /** Traces requests and data, as for a timeline. */
  readonly isRecorded?: boolean;
  /** Called during the event in which a program prints. */
  readonly onPrint?: () => void;
  /** Called first. It may take steps of the world, and act between them. */
  readonly drive?: (world: World) => void;
}

export interface Run {
  /** The output of all hosts, in the order of time. */
  readonly lines: readonly string[];
  readonly linesByHost: { readonly [host: string]: readonly string[] };
  /** One for each time that the program of a host ended. */
  readonly exits: readonly { readonly host: string; readonly code: number }[];
  /** Null without `mayFail`, because the run rejects with it. */
  readonly error: Error | null;
  readonly hash: string;
}

/**
 * Runs one program on the host `program`. It can import the packages of this repository.
 * @param program the text of `options.file` (default: `program.mjs`), or files among which that one is
 */
export function runProgram(program: string | Files, options: RunOptions & Partial<Host> = {}): Promise<Run> {
  const { file = 'program.mjs' } = options;
  const folder = projectWith(typeof program === 'string' ? { [file]: program } : program);
  return runHosts(folder, { program: { ...options, file } }, options);
}

/**
 * Runs a program on each host. Hosts reach each other by name, and `shop` stands for `shop-1`, `shop-2` and
 * so on. The promise rejects if a program fails, if it meets something that is not simulated, or if the
 * simulator fails.
 */
export function runHosts(
  folder: string,
  hosts: { readonly [name: string]: string | Host },
  options: RunOptions = {},
): Promise<Run> {
  const names = namesOf(Object.keys(hosts));
  const programs = Object.entries(hosts).map(([name, given]): Program => {
    const { file, ...settings } = typeof given === 'string' ? { file: given } : given;
    return { env: {}, argv: [], restartMs: null, ...settings, entry: resolve(folder, file), name, names };
  });
  // Only in a macrotask can a program run its promises to their end within an event.
  return new Promise((resolve, reject) => {
    setImmediate(() => {
      try {
        resolve(inUtc(() => withPrograms(() => runWorld(programs, options), protocols)));
      } catch (error) {
        reject(error as Error);
      }
    });
  });
}

/**
 * Writes files to a folder that lasts until the end of the test. Programs cannot stand beside their test,
 * because code under `sim/` counts as Stormglass's own.
 */
export const folderWith = outsideWith;

/** As `folderWith`, with the packages of this repository unless the files bring their own. */
export function projectWith(files: Files): string {
  const folder = folderWith(files);
  const packages = join(folder, 'node_modules');
  if (!existsSync(packages)) symlinkSync(resolve('node_modules'), packages);
  return folder;
}

function namesOf(hosts: readonly string[]): Program['names'] {
  const names = new Map<string, readonly number[]>();
  for (const [number, host] of hosts.entries())
    for (const name of new Set([host, host.replace(/-\d+$/, '')]))
      names.set(name, [...(names.get(name) ?? []), number]);
  return names;
}

function runWorld(programs: readonly Program[], options: RunOptions): Run {
  const hosts = programs.map(({ name }) => name);
  const lines: string[] = [];
  const linesByHost = Object.fromEntries(hosts.map((host) => [host, [] as string[]]));
  const exits: { host: string; code: number }[] = [];
  let thrown = null as Error | null;
  const observe = (observation: Observation, host: string): void => {
    if (observation.kind === 'printed') {
      lines.push(String(observation.text));
      linesByHost[host]!.push(String(observation.text));
      options.onPrint?.();
    } else if (observation.kind === 'exited') exits.push({ host, code: Number(observation.code) });
    else if (observation.kind === 'threw') {
      thrown ??= (world.thrown as Error | undefined) ?? new Error(String(observation.message));
      world.stop();
    }
  };
  // An earlier run that was cut short may have left one.
  takeRefusals();
  const world = new World({
    ...trustingProcesses,
    plan: planOf(hosts, options),
    factory: (ports) => new Kernel(ports, programs[ports.node]!),
    codec: machineCodec(protocols),
    faults: [...new Set(options.faults?.map(({ fault }) => fault))],
    observers: [
      {
        observe: (observation, { node }) => observe(observation, hosts[node]!),
        note: options.isRecorded === true ? () => {} : undefined,
      },
    ],
    isRecorded: options.isRecorded === true,
  });
  options.drive?.(world);
  world.run();
  // A kernel reports the errors of its programs as `ProcessFailure`, so any other is its own.
  if (thrown !== null && !(thrown instanceof ProcessFailure)) throw thrown;
  const refusal = takeRefusals().find(({ met, isOfServer }) => met !== 'start' || isOfServer);
  const error = refusal === undefined ? thrown : new CannotRun(refusal.code, refusal.message, refusal.next);
  if (error !== null && options.mayFail !== true) throw error;
  return { lines, linesByHost, exits, error, hash: world.hash };
}

/** The delays of a data centre. Only planned faults lose messages, and all clocks are right. */
function planOf(
  hosts: readonly string[],
  { seed = 1, durationMs = 20_000, faults = [] }: RunOptions,
): WorldPlan {
  const numberOf = (host: string): number => {
    if (!hosts.includes(host))
      throw new Error(`a fault names "${host}", but the hosts are ${hosts.join(', ')}`);
    return hosts.indexOf(host);
  };
  return {
    seed,
    servers: hosts.length,
    clients: 0,
    hostNames: hosts,
    wire: 'structured',
    network: {
      delay: { minUs: 300, maxUs: 1_000, tailPpm: 20_000, tailMaxUs: 20_000 },
      lossPpm: 0,
      duplicationPpm: 0,
      reorderPpm: 0,
      reorderMaxUs: 0,
    },
    disk: { fsync: { minUs: 100, maxUs: 1_000, tailPpm: 5_000, tailMaxUs: 20_000 }, tears: 'ends' },
    clocks: hosts.map(() => ({ driftPpm: 0, wallOffsetUs: 1_700_000_000_000_000 })),
    episodes: faults.map((planned, i) => ({
      id: i + 1,
      fault: planned.fault.id,
      when: { atUs: planned.atMs * 1_000 },
      durationUs: planned.forMs * 1_000,
      target: { hosts: planned.hosts.map(numberOf) },
      args: planned.args ?? {},
    })),
    phases: { faultPhaseUs: durationMs * 1_000, quorumUs: 0, allUs: 0, quorum: [] },
  };
}
