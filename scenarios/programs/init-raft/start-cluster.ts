/**
 * Gets a user's Raft to start in the simulation, for `init raft`. It makes a short *trial run*, corrects the
 * cluster by what that run shows, and tries again. For example, if a replica looks in vain for a database
 * that Stormglass simulates, it adds that server.
 *
 * A cluster from a Compose file is *unsorted* at first: all its programs count as replicas, until `sort` has
 * found out which of them are.
 */
import { posix } from 'node:path';
import { greatest } from 'd3-array';
import { definitions } from '../../../sim/programs/servers/index.ts';
import type { RaftReplica } from '../own-raft/options.ts';
import { literally } from '../project/env-quoting.ts';
import { detectedServers } from '../servers/detected.ts';
import type { HostNames, PlainOptions, RoleTry, SeenProcess, SeenRaft } from './contract.ts';
import { replicasAmong } from './roles.ts';
import { hostName, type Cluster, type Start } from './start-lines.ts';

type Hosts = Pick<PlainOptions, 'replicas' | 'services' | 'interpolateFrom'>;
type Attempt = (hosts: Hosts, order: RoleTry | typeof START) => Promise<SeenRaft>;

const START = { kind: 'start' } as const;

export interface Started {
  readonly hosts: Hosts;
  readonly start: SeenRaft;
  readonly leftOut: readonly string[];
  readonly areRolesGuessed: boolean;
}

/** Each returns a changed cluster, or null if the run gives no reason for its change. */
type Correction = (cluster: Cluster, seen: SeenRaft) => Cluster | null;

const corrections: readonly Correction[] = [
  withRareNames,
  withMissingServer,
  withoutIdleService,
  withChildren,
  withoutOutsiders,
];
/** The corrections that remove no host. Until the roles are known, a silent program may be a gateway. */
const whileUnsorted: readonly Correction[] = [withRareNames, withMissingServer, withChildren];
const TRIES_MAX = 8;
/** With their default timeouts, the usual libraries elect a single replica within four seconds. */
const JOIN = { firstMs: 5_000, apartMs: 1_000 };

export async function startCluster(given: Cluster, attempt: Attempt): Promise<Started> {
  const first = { cluster: given, start: await attempt(hostsOf(given), START) };
  const running =
    given.isUnsorted === true
      ? await withoutFailing(await settle(first, whileUnsorted, attempt), attempt)
      : await settle(await orOneByOne(first, attempt), corrections, attempt);
  const { sorted, areRolesGuessed } = await sort(running, attempt);
  const { cluster, start } = await settle(sorted, corrections, attempt);
  return { hosts: hostsOf(cluster), start, leftOut: cluster.leftOut, areRolesGuessed };
}

/** A cluster, and the trial run that has started it. */
interface Tried {
  readonly cluster: Cluster;
  readonly start: SeenRaft;
}

/**
 * If the replicas form no cluster when they start together, tries to start them one by one, as people do in
 * terminals. In some Rafts, the others join the first replica, which must lead by then. The delays are kept
 * only if all replicas then start and talk.
 */
async function orOneByOne(tried: Tried, attempt: Attempt): Promise<Tried> {
  const { replicas } = tried.cluster;
  const isWhole = ({ failure, hosts }: SeenRaft): boolean =>
    failure === null && hosts.slice(0, replicas.length).every(({ isSilent }) => isSilent !== true);
  const { failure } = tried.start;
  const isOfReplica = failure === null || failure.host !== undefined;
  if (replicas.length < 2 || isWhole(tried.start) || !isOfReplica) return tried;
  const inTurn = replicas.map((one, at) =>
    at === 0 ? one : { ...one, joinsAfterMs: JOIN.firstMs + (at - 1) * JOIN.apartMs },
  );
  const cluster = { ...tried.cluster, replicas: inTurn };
  const start = await attempt(hostsOf(cluster), START);
  return isWhole(start) && !start.hasRestarts ? { cluster, start } : tried;
}

/** Moves the programs that are no replicas to the services. */
async function sort(tried: Tried, attempt: Attempt): Promise<{ sorted: Tried; areRolesGuessed: boolean }> {
  const { cluster, start } = tried;
  const all = cluster.replicas;
  const names = all.map(({ host }) => host);
  const canTell = hasStarted(start) && all.length > 1;
  const seen = canTell
    ? await replicasAmong(names, start, (order) => attempt(hostsOf(cluster), order))
    : null;
  const assumed = cluster.isUnsorted === true ? likelyReplicas(tried) : all;
  const replicas = seen === null ? assumed : all.filter(({ host }) => seen.includes(host));
  const areRolesGuessed = seen === null && cluster.isUnsorted === true;
  if (replicas.length === all.length) return { sorted: tried, areRolesGuessed };
  const others = all.filter((one) => !replicas.includes(one));
  const next = { ...cluster, replicas, programs: [...cluster.programs, ...others] };
  const sorted = { cluster: next, start: await attempt(hostsOf(next), START) };
  return { sorted, areRolesGuessed };
}

/**
 * Guesses the replicas if their messages have not shown them. It takes the largest group that runs one file,
 * or else files of one name, or else a program that forks several children.
 */
function likelyReplicas({ cluster: { replicas }, start }: Tried): readonly Start[] {
  const largestBy = (keyOf: (one: Start) => string): readonly Start[] =>
    greatest(Map.groupBy(replicas, keyOf).values(), ({ length }) => length) ?? [];
  const groups = [largestBy(({ run }) => run), largestBy(({ run }) => posix.basename(run))];
  const parent = replicas.find((_, at) => (start.hosts[at]?.processes.length ?? 0) > 2);
  return groups.find(({ length }) => length > 1) ?? (parent === undefined ? replicas : [parent]);
}

/**
 * The failure of a program, such as a test client, ends a run before the others have shown what they are. It
 * is left out if the others then start, and none of them looks for it.
 */
async function withoutFailing(tried: Tried, attempt: Attempt): Promise<Tried> {
  const { replicas, leftOut } = tried.cluster;
  const { failure, hosts } = tried.start;
  const at = replicas.findIndex(({ host }) => host === failure?.host);
  const failed = replicas[at];
  if (failed === undefined || replicas.length <= 2 || hosts[at]?.speaksRaft === true) return tried;
  const cluster = {
    ...tried.cluster,
    replicas: replicas.toSpliced(at, 1),
    leftOut: [...leftOut, `${failed.host}, because it failed: ${failure?.lines[0]}`],
  };
  const first = { cluster, start: await attempt(hostsOf(cluster), START) };
  const rest = await withoutFailing(await settle(first, whileUnsorted, attempt), attempt);
  const { host, aliases = [], addresses = [] } = failed;
  const names = [host, ...aliases, ...addresses, ...(tried.cluster.rareNames?.[host] ?? [])];
  const isMissed = rest.start.inVain.some((name) => names.includes(name) || name.startsWith('localhost:'));
  return hasStarted(rest.start) && !isMissed ? rest : tried;
}

/** Applies one correction after another, each with a new trial run, until none applies. */
async function settle(tried: Tried, allowed: readonly Correction[], attempt: Attempt): Promise<Tried> {
  let { cluster, start } = tried;
  for (let tries = 1; tries < TRIES_MAX; tries += 1) {
    const [corrected] = allowed.flatMap((correct) => correct(cluster, start) ?? []);
    const next = corrected ?? withBuilds(cluster, start);
    if (next === null) break;
    const seen = await attempt(hostsOf(next), START);
    // If the built files fail too, keep the source, whose error tells its author more.
    if (
      corrected === undefined &&
      !hasStarted(seen) &&
      allowed.every((correct) => correct(next, seen) === null)
    )
      break;
    cluster = next;
    start = seen;
  }
  return { cluster, start };
}

/** A replica that fails after it has spoken to another one has started, and its failure is a finding. */
export function hasStarted({ failure, hasTraffic, hasNotes }: SeenRaft): boolean {
  return failure === null || hasTraffic || hasNotes;
}

function hostsOf({ replicas, programs, servers, interpolateFrom }: Cluster): Hosts {
  const byHost = (starts: readonly Start[]): { [host: string]: RaftReplica } =>
    Object.fromEntries(starts.map(({ host, built: _, ...program }) => [host, program]));
  return {
    replicas: byHost(replicas),
    services: { ...servers, ...byHost(programs) },
    ...(interpolateFrom && { interpolateFrom }),
  };
}

/**
 * If a program has looked in vain for one of Compose's rarer host names, such as `PROJECT-SERVICE-1`, adds
 * those names to all hosts. A program may look for the other hosts only after a failover.
 */
function withRareNames({ rareNames = {}, ...cluster }: Cluster, { inVain }: SeenRaft): Cluster | null {
  const sought = inVain.map((name) => name.toLowerCase().replace(/\.$/, ''));
  const all = Object.values(rareNames).flat();
  if (!all.some((name) => sought.includes(name.toLowerCase()))) return null;
  const named = <T extends HostNames>(host: string, one: T): T => ({
    ...one,
    aliases: [...(one.aliases ?? []), ...(rareNames[host] ?? [])],
  });
  return {
    ...cluster,
    replicas: cluster.replicas.map((one) => named(one.host, one)),
    programs: cluster.programs.map((one) => named(one.host, one)),
    servers: Object.fromEntries(
      Object.entries(cluster.servers).map(([host, one]) => [host, named(host, one)]),
    ),
  };
}

/** Adds a built-in server that a replica has looked for, by its usual name or its usual local port. */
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

/** Removes a service that fails or listens nowhere, such as a test client. It would only disturb the runs. */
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

/** If the only program has forked the replicas, gives each child a host, so that faults can part them. */
function withChildren(cluster: Cluster, { hosts }: SeenRaft): Cluster | null {
  const [parent, other] = cluster.replicas;
  const children = hosts[0]?.processes.slice(1) ?? [];
  if (parent === undefined || other !== undefined || children.length < 2) return null;
  const { addons, modules, envFiles } = parent;
  const common = { envFiles, ...(addons && { addons }), ...(modules && { modules }) };
  const written = (text: string): string => (cluster.interpolateFrom === undefined ? text : literally(text));
  // What a child inherits may come from a private file, so it is written as it is for the parent.
  const envOf = ({ env, inherited = [] }: SeenProcess): Start['env'] =>
    Object.fromEntries(
      Object.entries(env).flatMap(([name, value]) => {
        const text = inherited.includes(name) ? parent.env[name] : written(value);
        return text === undefined ? [] : [[name, text]];
      }),
    );
  const replicas = children.map((child, at) => ({
    ...common,
    host: hostName(at),
    run: child.run,
    args: child.args.map(written),
    env: envOf(child),
  }));
  return { ...cluster, replicas, isUnsorted: false };
}

/**
 * Removes a minority of replicas that exchange no message with any other. Such a spare one is a cluster of
 * its own, and clients that asked both would get contradicting answers.
 */
function withoutOutsiders(cluster: Cluster, { hosts, failure }: SeenRaft): Cluster | null {
  const outsiders = cluster.replicas.filter((_, at) => hosts[at]?.isSilent === true);
  const replicas = cluster.replicas.filter((one) => !outsiders.includes(one));
  if (failure !== null || outsiders.length === 0 || replicas.length <= outsiders.length) return null;
  const reasons = outsiders.map(
    ({ host }) => `${host}, because no message went between it and the other replicas.`,
  );
  return { ...cluster, replicas, leftOut: [...cluster.leftOut, ...reasons] };
}

/** If the source does not start, tries the built files. The build may have a step that generates code. */
function withBuilds(cluster: Cluster, seen: SeenRaft): Cluster | null {
  if (hasStarted(seen) || cluster.replicas.every(({ built }) => built === undefined)) return null;
  const asBuilt = ({ built, ...start }: Start): Start => ({ ...start, run: built ?? start.run });
  return { ...cluster, replicas: cluster.replicas.map(asBuilt) };
}
