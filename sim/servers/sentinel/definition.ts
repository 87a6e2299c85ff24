import type { Program } from '../../guest/index.ts';
import type { ServerDefinition, SystemProblem } from '../definition.ts';
import { problemOfMaster } from '../redis/masters.ts';

export const sentinel: ServerDefinition = {
  name: 'sentinel',
  faults: { role: 'database', knowsByAddress: ['redis', 'sentinel'] },
  problemOf,
};

/** Sentinels need a master that they can watch, and enough of them to reach their quorum. */
function problemOf(service: string, programs: readonly Program[]): SystemProblem | null {
  const own = programs[0]!.names.get(service)!;
  const { argv } = programs[own[0]!]!;
  const at = argv.indexOf('--monitor');
  if (at < 0) return null;
  const [, master = '', , quorum] = argv[at + 1]!.split(' ');
  const problem = problemOfMaster(service, master, programs);
  if (problem !== null || Number(quorum) <= own.length) return problem;
  return {
    what: `"${service}" has ${own.length} Sentinels, and ${quorum} must say that the master is down`,
    next: `Lower quorum, or give it replicas: ${quorum}.`,
  };
}
