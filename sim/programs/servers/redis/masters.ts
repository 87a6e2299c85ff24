/** Checks the master that a service is told to follow. With a wrong one, it would wait without a word. */
import type { Program } from '../../index.ts';
import type { SystemProblem } from '../definition.ts';
import { kindOf } from '../programs.ts';

const isRedis = (program: Program): boolean => kindOf(program) === 'redis';

/** @param programs by host. @returns null if the master is one host that runs Redis */
export function problemOfMaster(
  service: string,
  master: string,
  programs: readonly Program[],
): SystemProblem | null {
  const { names } = programs[0]!;
  const own = names.get(service)!;
  const hosts = names.get(master) ?? [];
  const others = programs.filter((one, host) => isRedis(one) && !own.includes(host));
  const next =
    others.length === 0
      ? 'Add a service that runs redis(), and name that.'
      : `Name one of ${others.map((one) => one.name).join(', ')}.`;
  const is = `the master of "${service}" is "${master}"`;
  if (hosts.length === 0) return { what: `${is}, which is no host`, next };
  if (hosts.length > 1) return { what: `${is}, which stands for ${hosts.length} hosts`, next };
  if (!isRedis(programs[hosts[0]!]!)) return { what: `${is}, which does not run redis()`, next };
  if (!own.some((host) => followsItself(host, programs))) return null;
  return {
    what: `${is}, so it would copy its own data`,
    next: 'Leave out replicaOf for the server that is the master at first.',
  };
}

export function problemOfReplica(service: string, programs: readonly Program[]): SystemProblem | null {
  const master = masterOf(programs[programs[0]!.names.get(service)![0]!]!);
  return master === null ? null : problemOfMaster(service, master, programs);
}

/** Directly, or through other replicas. */
function followsItself(host: number, programs: readonly Program[]): boolean {
  const { names } = programs[0]!;
  const seen = new Set<number>();
  for (let at: number | undefined = host; at !== undefined && !seen.has(at);) {
    seen.add(at);
    at = names.get(masterOf(programs[at]!) ?? '')?.[0];
    if (at === host) return true;
  }
  return false;
}

function masterOf(program: Program): string | null {
  const at = program.argv.indexOf('--replicaof');
  return at < 0 || !isRedis(program) ? null : program.argv[at + 1]!.split(' ')[0]!;
}
