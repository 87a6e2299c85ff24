/**
 * The masters that replicas and Sentinels of Redis are told to follow. A wrong one would leave them waiting
 * without a word.
 */
import { basename, dirname } from 'node:path';
import type { Program } from '../../../sim/guest/index.ts';

/** By simulated server: a setting, and where the host of the master stands in its value. */
const settings: { readonly [server: string]: readonly [name: string, word: number] } = {
  redis: ['--replicaof', 0],
  sentinel: ['--monitor', 1],
};

type Names = ReadonlyMap<string, readonly number[]>;

export interface Problem {
  readonly what: string;
  readonly next: string;
}

/** @param programs by host. @returns null if the service has a master that it can follow, or none */
export function problemOfMaster(name: string, programs: readonly Program[], names: Names): Problem | null {
  const own = names.get(name)!;
  const master = own.length === 0 ? null : masterOf(programs[own[0]!]!);
  if (master === null) return null;
  const hosts = names.get(master) ?? [];
  const others = programs.filter((one, host) => serverOf(one) === 'redis' && !own.includes(host));
  const next =
    others.length === 0
      ? 'Add a service that runs redis(), and name that.'
      : `Name one of ${others.map((one) => one.name).join(', ')}.`;
  const is = `the master of "${name}" is "${master}"`;
  if (hosts.length === 0) return { what: `${is}, which is no host`, next };
  if (hosts.length > 1) return { what: `${is}, which stands for ${hosts.length} hosts`, next };
  if (serverOf(programs[hosts[0]!]!) !== 'redis') return { what: `${is}, which does not run redis()`, next };
  const quorum = quorumOf(programs[own[0]!]!);
  if (quorum > own.length)
    return {
      what: `"${name}" has ${own.length} Sentinels, and ${quorum} must say that the master is down`,
      next: `Lower quorum, or give it replicas: ${quorum}.`,
    };
  if (!own.some((host) => followsItself(host, programs, names))) return null;
  return {
    what: `${is}, so it would copy its own data`,
    next: 'Leave out replicaOf for the server that is the master at first.',
  };
}

/** Directly, or through other replicas. */
function followsItself(host: number, programs: readonly Program[], names: Names): boolean {
  const seen = new Set<number>();
  for (let at: number | undefined = host; at !== undefined && !seen.has(at);) {
    seen.add(at);
    at = names.get(masterOf(programs[at]!) ?? '')?.[0];
    if (at === host) return true;
  }
  return false;
}

/** @returns null for the programs of users */
function serverOf({ entry }: Program): string | null {
  return /[\\/]sim[\\/]servers[\\/]/.test(entry) ? basename(dirname(entry)) : null;
}

function masterOf(program: Program): string | null {
  const setting = settings[serverOf(program) ?? ''];
  if (setting === undefined) return null;
  const [name, word] = setting;
  const at = program.argv.indexOf(name);
  return at < 0 ? null : (program.argv[at + 1]!.split(' ')[word] ?? null);
}

/** How many Sentinels must agree; 0 for other programs. */
function quorumOf(program: Program): number {
  return serverOf(program) === 'sentinel' ? Number(program.argv[1]?.split(' ')[3]) : 0;
}
