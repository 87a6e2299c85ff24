/** A whole scenario for somebody's Raft, from its start lines and its election timeout. */
import { linearizable } from '../../../properties/history/linearizability/linearizable.ts';
import { electionSafety } from '../../../properties/raft/election-safety.ts';
import { leaderCompleteness } from '../../../properties/raft/leader-completeness.ts';
import { logMatching } from '../../../properties/raft/log-matching.ts';
import { monotonic } from '../../../properties/raft/monotonic.ts';
import { stateMachineSafety } from '../../../properties/raft/state-machine-safety.ts';
import { voteOnce } from '../../../properties/raft/vote-once.ts';
import { raftProgress } from '../../../properties/programs/services/raft-progress.ts';
import type { Aim } from '../../../sim/faults/nemesis/raft-faults.ts';
import { definitionOf } from '../../../sim/programs/servers/index.ts';
import { checkDisk } from '../../engine/author/disk-plan.ts';
import type { Scenario, System, Workload } from '../../engine/author/scenario.ts';
import { scenario } from '../scenario.ts';
import { callerFolder } from '../../engine/input/caller-folder.ts';
import { calls, type CallContext } from '../services/clients/calls.ts';
import { folderAt } from '../services/services.ts';
import { raftClient, type ClientOptions, type Operation } from './client.ts';
import { CALM, usualFaults } from './faults.ts';
import { checkRaftOptions, LENGTH, type RaftOptions } from './options.ts';
import { clientOptionsOf, raftSystem } from './raft-system.ts';
import { ReadBack } from './read-back.ts';
import { hasKeys, needsNumbers } from './request-template.ts';

const CLIENTS = 3;
/** One operation in so many goes to a drawn replica, so that followers and deposed leaders are asked, too. */
const VISITS_EVERY = 4;

/**
 * A scenario for a Raft that was not written for Stormglass. The checkers read the messages that its replicas
 * send each other. Clients write and read at all replicas, while faults cut them off, pause and crash them.
 * `npx stormglass init raft --node …` measures the options, and writes the call.
 * @throws ScenarioError for missing files and invalid options
 */
export function raftScenario(options: RaftOptions): Scenario {
  checkRaftOptions(options);
  checkDisk('raftScenario()', options.disk);
  const { name = 'raft', electionMs, startMs = 0, crashes = false } = options;
  const from = options.from === undefined ? callerFolder(raftScenario) : folderAt(options.from);
  const clients = clientOptionsOf(options, from);
  const system = raftSystem(options, from, clients && raftClient(clients));
  const replicas = Object.keys(options.replicas).length;
  const readsBack = options.faults === undefined && clients?.canRead === true && hasManyKeys(clients);
  const readBack = readsBack ? new ReadBack(electionMs, replicas) : null;
  const aim = aimOf(options, system);
  const { faults = usualFaults({ electionMs, startMs, crashes, replicas, aim, readBack }) } = options;
  const addedMs = (options.faults === undefined ? CALM * electionMs : 0) + (readBack?.lengthMs ?? 0);
  const durationMs = addedMs + (options.durationMs ?? startMs + LENGTH * electionMs);
  return scenario({
    name,
    summary: 'The rules of Raft hold for its messages, and its clients are served.',
    process: system,
    durationMs,
    ...(clients !== null && clientsOf(clients, readBack)),
    // A client's request over UDP would be applied twice, which Raft alone does not prevent.
    network: { duplicationPpm: 0 },
    ...(options.disk !== undefined && { disk: options.disk }),
    ...(options.vary !== undefined && { vary: options.vary }),
    faults,
    properties: [
      electionSafety,
      voteOnce,
      monotonic,
      logMatching,
      leaderCompleteness,
      stateMachineSafety,
      ...(clients?.canRead === true ? [linearizable('cas-register')] : []),
      ...(clients === null ? [] : [raftProgress({ electionMs, startMs, durationMs, replicas })]),
    ],
  });
}

function aimOf({ messagesShow }: RaftOptions, { services = [] }: System): Aim {
  if (messagesShow === 'nothing') return 'nothing';
  return services.some(({ kind }) => definitionOf(kind)?.broker !== undefined) ? 'leader' : 'links';
}

export function hasManyKeys({ templates }: Pick<ClientOptions, 'templates'>): boolean {
  return templates === null || hasKeys(templates.write);
}

function clientsOf(
  options: ClientOptions,
  readBack: ReadBack | null,
): { clients: number; workload: Workload } {
  const usual = loadOf(options);
  if (readBack === null) return { clients: CLIENTS, workload: usual };
  const draw: Workload['draw'] = (context) => {
    if (context.client === CLIENTS)
      return readBack.reader(context, (call) => valueOf(options, CLIENTS, call));
    return readBack.withSingleKeys(usual.draw({ ...context, clients: CLIENTS }), context);
  };
  return { clients: CLIENTS + 1, workload: { ...usual, draw } };
}

function loadOf(options: ClientOptions): Workload {
  const { replicas, canRead, electionMs } = options;
  const keys = hasManyKeys(options) ? 2 : 1;
  const read = ({ random, isReader }: CallContext): Pick<Operation, 'key' | 'replica'> => ({
    key: `k${random.below(keys)}`,
    // A reader stays with the replica that serves it, also if that is deposed.
    ...(isReader !== true &&
      random.below(VISITS_EVERY) === 0 && { replica: 1 + random.below(replicas.length) }),
  });
  const write = (context: CallContext): Pick<Operation, 'key' | 'value' | 'replica'> => ({
    ...read(context),
    value: valueOf(options, context.client, context.calls),
  });
  return calls(
    { write, ...(canRead && { read }) },
    { thinkMs: Math.ceil(electionMs / 2), readers: canRead ? ['read'] : [] },
  );
}

/** No two writes of a run have the same value, so a read tells which one it has seen. */
export function valueOf({ templates }: ClientOptions, client: number, call: number): string {
  const isNumber = templates !== null && needsNumbers(templates.write);
  return isNumber ? String((client + 1) * 1_000_000 + call) : `c${client + 1}x${call + 1}`;
}
