/** Runs one try in a world without faults, with a fixed seed. */
import type { Property } from '../../../properties/property.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { watchingVariables, type Program } from '../../../sim/programs/index.ts';
import { definitionOf } from '../../../sim/programs/servers/index.ts';
import { scenario } from '../scenario.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { leavingRefusals } from '../runtime/refusals.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { detectedServers } from '../servers/detected.ts';
import { stub } from '../servers/stub.ts';
import { hostsOf } from '../services/hosts.ts';
import { nodeOption } from '../services/node-option.ts';
import type { Service } from '../services/service.ts';
import type { Failure, TriedRouter, TryOrder, TryResult } from './contract.ts';
import { TriedHosts } from './tried-hosts.ts';

/** The limits of the programs end a try long before this. */
const LENGTH_MS = 3_600_000;

/** Finds the routes of the programs that start during `around`. */
export interface RouteWatch {
  around<T>(run: () => T): T;
  of(host: number): TriedRouter;
}

/** Call it outside of promises. */
export function runTry(order: TryOrder, routers: RouteWatch): TryResult {
  let hosts: TriedHosts | undefined;
  try {
    const tried = new TriedHosts(order, programsOf(order), (host) => routers.of(host));
    hosts = tried;
    for (const { kind } of order.servers) definitionOf(kind)?.prepare?.();
    return tried.result(routers.around(() => crashIn(tried)));
  } catch (error) {
    if (!(error instanceof CannotRun || error instanceof ScenarioError)) throw error;
    const failure = { program: undefined, lines: [error.message, error.next], isRefusal: true };
    return hosts?.result(failure) ?? { programs: [], failure, responses: [], columns: [], rules: [] };
  }
}

function programsOf(order: TryOrder): readonly Program[] {
  const { programs, from, node } = order;
  const all = [...serversOf(order), ...programs];
  return hostsOf(all, from, { node: nodeOption(node), hideEnvFiles: true }).programs;
}

/** The built-in servers and the stubs. */
export function serversOf({ servers, stubs }: TryOrder): readonly (Service & { readonly name: string })[] {
  const reliable = { errors: 0, lostAnswers: 0, lateAnswers: 0 };
  return [
    ...servers.map(({ kind, host, options, schema }) => ({
      ...detectedServers[kind]!({ ...options, ...(schema.length > 0 && { schema }) }),
      name: host,
    })),
    ...stubs.map(({ host, file }) => ({ ...stub(file, reliable), name: host })),
  ];
}

function crashIn(hosts: TriedHosts): Omit<Failure, 'program'> | null {
  const watcher: Property = {
    id: 'watched',
    sentence: 'The try hears what programs send to their servers.',
    assumes: [],
    needs: 'nothing',
    hears: ['requests'],
    watch: () => ({ on: hosts.handlers() }),
  };
  const world = scenario({
    name: 'try',
    process: hosts.system,
    durationMs: LENGTH_MS,
    network: { lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 },
    properties: [watcher],
  });
  const eachSecond = (run: () => void): void => {
    if (hosts.isOver) return;
    run();
    hosts.look();
  };
  const [crash] = watchingVariables(
    (name) => hosts.reads(name),
    () => leavingRefusals(() => runSeed(world, 1, { eachSecond, withTimeline: false })),
  ).findings;
  return crash === undefined ? null : { lines: [crash.message, ...(crash.details ?? [])], isRefusal: false };
}
