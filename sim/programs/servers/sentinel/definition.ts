import type { Program } from '../../index.ts';
import type { LockFacts, ServerDefinition, SystemProblem } from '../definition.ts';
import { problemOfMaster } from '../redis/masters.ts';

export const sentinel: ServerDefinition = {
  name: 'sentinel',
  faults: { role: 'database', knowsByAddress: ['redis', 'sentinel'] },
  lockFacts,
  problemOf,
};

/** Sentinels ask the master for its replicas every ten seconds, and the first copy takes five. */
const READY_MS = 12_000;
/** The time for their election and the promotion, after they have noticed that the master is down. */
const FAILOVER_MS = 4_000;

function lockFacts(argv: readonly string[]): LockFacts {
  const valueOf = (option: string): string | undefined => argv.find((_, i) => argv[i - 1] === option);
  const [, master = ''] = valueOf('--monitor')?.split(' ') ?? [];
  const afterMs = Number(valueOf('--down-after-milliseconds') ?? 30_000) + FAILOVER_MS;
  return { failover: { master, readyMs: READY_MS, afterMs }, hasNoConnectionLocks: true };
}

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
