/** Starts the hosts of a Raft in trial runs, and changes them for as long as a run shows what they lack. */
import { definitions } from '../../../sim/servers/index.ts';
import type { RaftReplica } from '../own-raft/options.ts';
import { detectedServers } from '../servers/detected.ts';
import type { PlainOptions, SeenRaft } from './contract.ts';
import { hostName, type Cluster, type Start } from './start-lines.ts';

type Hosts = Pick<PlainOptions, 'replicas' | 'services'>;

export interface Started {
  readonly hosts: Hosts;
  readonly start: SeenRaft;
  readonly leftOut: readonly string[];
}

/** Each returns a changed cluster, or null if the run gives no reason for its change. */
const corrections: readonly ((cluster: Cluster, seen: SeenRaft) => Cluster | null)[] = [
  withMissingServer,
  withoutIdleService,
  withChildren,
  withoutOutsiders,
];
const TRIES_MAX = 8;

export async function startCluster(
  given: Cluster,
  attempt: (hosts: Hosts) => Promise<SeenRaft>,
): Promise<Started> {
  let cluster = given;
  let start = await attempt(hostsOf(cluster));
  for (let tries = 1; tries < TRIES_MAX; tries += 1) {
    const [corrected] = corrections.flatMap((correct) => correct(cluster, start) ?? []);
    const next = corrected ?? withBuilds(cluster, start);
    if (next === null) break;
    const seen = await attempt(hostsOf(next));
    // The error of the source tells its author more than that of an old build.
    if (
      corrected === undefined &&
      !hasStarted(seen) &&
      corrections.every((correct) => correct(next, seen) === null)
    )
      break;
    cluster = next;
    start = seen;
  }
  return { hosts: hostsOf(cluster), start, leftOut: cluster.leftOut };
}

/** A replica that fails after it has spoken to another one has started, and its failure is a finding. */
export function hasStarted({ failure, hasTraffic, hasNotes }: SeenRaft): boolean {
  return failure === null || hasTraffic || hasNotes;
}

function hostsOf({ replicas, programs, servers }: Cluster): Hosts {
  const byHost = (starts: readonly Start[]): { [host: string]: RaftReplica } =>
    Object.fromEntries(starts.map(({ host, built: _, ...program }) => [host, program]));
  return { replicas: byHost(replicas), services: { ...servers, ...byHost(programs) } };
}

/** A replica has looked for a built-in server at its usual port of `localhost`, or by its usual name. */
function withMissingServer(cluster: Cluster, { inVain }: SeenRaft): Cluster | null {
  const present = Object.values(cluster.servers).map(({ server }) => server);
  for (const { name: server, detection } of definitions) {
    if (detection === undefined || !(server in detectedServers) || present.includes(server)) continue;
    const { host, port, image } = detection;
    const sought = inVain.find(
      (one) => one === `localhost:${port}` || one.split(/[-_.]/).some((word) => image.test(word)),
    );
    if (sought === undefined) continue;
    const aliases = sought === host || sought.startsWith('localhost:') ? {} : { aliases: [sought] };
    return { ...cluster, servers: { ...cluster.servers, [host]: { server, ...aliases } } };
  }
  return null;
}

/** A program that fails or listens nowhere, such as a test client, would only disturb the replicas. */
function withoutIdleService(cluster: Cluster, seen: SeenRaft): Cluster | null {
  const first = cluster.replicas.length + Object.keys(cluster.servers).length;
  const failed = cluster.programs.find(({ host }) => host === seen.failure?.host);
  const listens = (at: number): boolean =>
    seen.hosts[first + at]?.processes.some(
      ({ tcpPorts, udpPorts }) => tcpPorts.length + udpPorts.length > 0,
    ) ?? true;
  const idle = failed ?? (seen.failure === null ? cluster.programs.find((_, at) => !listens(at)) : undefined);
  if (idle === undefined) return null;
  const why = idle === failed ? `it failed: ${seen.failure?.lines[0]}` : 'it listens on no port.';
  const programs = cluster.programs.filter((one) => one !== idle);
  return { ...cluster, programs, leftOut: [...cluster.leftOut, `${idle.host}, because ${why}`] };
}

/** A single program has forked the replicas. */
function withChildren(cluster: Cluster, { hosts }: SeenRaft): Cluster | null {
  const [parent, other] = cluster.replicas;
  const children = hosts[0]?.processes.slice(1) ?? [];
  if (parent === undefined || other !== undefined || children.length < 2) return null;
  const { addons, modules } = parent;
  const common = { envFiles: [], ...(addons && { addons }), ...(modules && { modules }) };
  return {
    ...cluster,
    replicas: children.map(({ run, args, env }, at) => ({ ...common, host: hostName(at), run, args, env })),
  };
}

/** A spare replica is a cluster of its own, and clients that asked both would get contradicting answers. */
function withoutOutsiders(cluster: Cluster, { hosts, failure }: SeenRaft): Cluster | null {
  const outsiders = cluster.replicas.filter((_, at) => hosts[at]?.isSilent === true);
  const replicas = cluster.replicas.filter((one) => !outsiders.includes(one));
  if (failure !== null || outsiders.length === 0 || replicas.length <= outsiders.length) return null;
  const reasons = outsiders.map(
    ({ host }) => `${host}, because no message went between it and the other replicas.`,
  );
  return { ...cluster, replicas, leftOut: [...cluster.leftOut, ...reasons] };
}

/** The source may need a step of the build, such as a generator of code. */
function withBuilds(cluster: Cluster, seen: SeenRaft): Cluster | null {
  if (hasStarted(seen) || cluster.replicas.every(({ built }) => built === undefined)) return null;
  const asBuilt = ({ built, ...start }: Start): Start => ({ ...start, run: built ?? start.run });
  return { ...cluster, replicas: cluster.replicas.map(asBuilt) };
}
