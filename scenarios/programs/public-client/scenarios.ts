/** The scenarios of the catalogue in which programs use the public `GroupClient`. */
import { extname } from 'node:path';
import { usualSizes } from '../../../core/sizes.ts';
import { clientProperties } from '../../../properties/programs/client/index.ts';
import type { Scenario } from '../../engine/author/scenario.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import { scenario } from '../scenario.ts';
import { group } from '../servers/group.ts';
import { services, type Client } from '../services/services.ts';
import { faultsOfClients, faultsOfReplicas } from './faults.ts';
import { workload } from './workload.ts';
import { withTraits } from '../runtime/runtime.ts';
import { publicClientTraits, publicClientScenarios } from '../../../properties/programs/traits.ts';

/** Without faults, everything is quick, so that the checkers can demand a call to be quick, too. */
const quick = { minUs: 200, maxUs: 2_000, tailPpm: 10_000, tailMaxUs: 20_000 };

/** Fewer heartbeats make the idle time of a run cheaper. */
const timings = {
  heartbeatUs: 150_000,
  electionMinUs: 450_000,
  electionMaxUs: 900_000,
  checkQuorumUs: 900_000,
};

/** Listings and changes come in pages of a few entries. */
const sizes = { ...usualSizes, unitsPerAnswer: 128 };

const written = {
  'public-client': {
    summary:
      'Programs make all kinds of calls of GroupClient at once, and end their clients, while they are cut off or paused, some for longer than their sessions last.',
    replicas: 1,
    clients: 6,
    perSecond: 17,
    faults: [faultsOfClients],
  },
  'public-client-failovers': {
    summary:
      'Programs make all kinds of calls of GroupClient at once, and end their clients, while single replicas fail, and then the whole group.',
    replicas: 3,
    clients: 3,
    perSecond: 10,
    faults: [faultsOfReplicas],
  },
} satisfies Record<(typeof publicClientScenarios)[number], object>;

/** @param program what the clients run. A planted bug has a program of its own */
export function scenarioWithClients(name: string, program: Pick<Client, 'run'> & { env?: object }): Scenario {
  if (!Object.hasOwn(written, name))
    throw new ScenarioError(
      `there is no scenario "${name}" of the client.`,
      `Write '${publicClientScenarios[0]}'.`,
    );
  const { replicas, perSecond, ...spec } = written[name as keyof typeof written];
  const hosts = replicas === 1 ? ['core'] : Array.from({ length: replicas }, (_, at) => `core-${at + 1}`);
  const env = { ...program.env, PEERS: hosts.map((host) => `${host}:7000`).join() };
  const system = services(
    { core: group({ replicas, replica: { timings, sizes } }) },
    { client: { run: program.run, env }, from: import.meta.url },
  );
  return scenario({
    name,
    // To list the program's functions takes a CPU second, which each campaign of the catalogue would pay.
    process: { ...withTraits(system, publicClientTraits), functions: () => null },
    durationMs: 28_000,
    workload: workload(perSecond),
    network: { delay: quick, lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 },
    fsync: quick,
    properties: clientProperties,
    ...spec,
  });
}

/**
 * The scenario `public-client` or `public-client-failovers`. They run programs, so `catalogue` does not hold
 * them.
 * @throws ScenarioError for another name
 */
export function clientScenario(name: string): Scenario {
  return scenarioWithClients(name, { run: `./program/main${extname(import.meta.url)}` });
}
