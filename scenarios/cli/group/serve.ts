/** `stormglass serve`: runs one replica of a real cluster as a process, until a signal stops it. */
import { inspect } from 'node:util';
import { callTimeoutMsMax } from '../../../core/host/calls/time-limit.ts';
import { printable } from '../../../core/host/notice-limit.ts';
import { resolve } from 'node:path';
import { limits } from '../../../core/errors.ts';
import { joinGroup, startReplica } from '../../../core/host/index.ts';
import type { RunningReplica, StartOptions, Stopped } from '../../../core/host/index.ts';
import { HostError } from '../../../core/host/host-error.ts';
import type { Log } from '../../../core/host/log-to.ts';
import { describeVersions, versionsOf } from '../../../core/machine/user/versions.ts';
import { quotaBytesMax } from '../../../core/replica/options.ts';
import type { ReplicaOptions } from '../../../core/replica/options.ts';
import { exitCodes } from '../../../reports/result/exit-codes.ts';
import { printed } from '../../../reports/words/printed.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { ObservationFile } from '../../engine/recording/observation-file.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import { stopOnSignal } from '../../engine/input/stop-on-signal.ts';
import { wholeNumber } from '../../engine/input/whole-number.ts';
import type { ArgumentsOf } from '../commands.ts';
import { wallTime } from '../arguments.ts';
import { asInputError } from './connect.ts';
import type { HttpRoutes } from './http-routes.ts';
import { machineIn } from './machine-file.ts';
import { networkOf } from './network-flags.ts';
import { timingsOf } from './timings.ts';

/**
 * Runs until a signal arrives or the replica stops by itself.
 * @returns 0 after SIGTERM, SIGHUP or its removal, 130 after SIGINT, 1 if it failed, 3 if it threw an error
 */
export async function serve(given: ArgumentsOf<'serve'>, outlet: Outlet): Promise<number> {
  const place = placeOf(given);
  const log: Log = (level, line) => outlet.say([lineOf(level, line)]);
  const options = {
    ...networkOf(given),
    replica: replicaOptionsOf(given),
    machine: given.machine === undefined ? undefined : await machineIn(given.machine),
    callTimeoutMs: callTimeoutOf(given['call-timeout']),
    machineFile: given.machine && resolve(given.machine),
    onLog: log,
    onNotice: (line: string) => log('warn', line),
    ...(given.cluster !== undefined && { cluster: given.cluster }),
    ...(given.bind !== undefined && { bind: given.bind }),
  };
  const record = given.observe === undefined ? null : new ObservationFile(given.observe);
  const stop = stopOnSignal();
  // An async helper that a function does not await rejects after the call, and must not end the replica.
  if (options.machine !== undefined)
    process.on('unhandledRejection', (error) =>
      log('error', printable(`a promise was rejected, and nothing awaited it: ${inspect(error)}`)),
    );
  const routes = await routesAt(given.http, log);
  let running: RunningReplica | null = null;
  const logLeader = leaderLog(log, routes);
  const onEvent = (): void => {
    record?.flush();
    if (running !== null) logLeader(running);
  };
  try {
    running = await startAt(place, { ...options, ...hooksOf(record, routes), onEvent }, stop);
    if (routes !== null) routes.replica = running;
    const { id, address, boot } = running;
    if (options.machine !== undefined)
      log('info', `it has ${describeVersions(versionsOf(options.machine), true)}`);
    log(
      'info',
      `replica ${id} listens on ${address}; start ${boot} in ${place.folder}; SIGTERM or Ctrl-C stops it`,
    );
    const end = await Promise.race([aborted(stop), running.stopped]);
    if (routes !== null) routes.isStopping = true;
    if (end === 'signal') await handOver(running, log);
    await running.stop();
    record?.close();
    return end === 'signal' ? endedBy(stop) : printStopped(end);
  } catch (error) {
    if (error instanceof HostError && error.code === 'NOT_JOINED') return endedBy(stop);
    if (error instanceof HostError && error.code === 'REMOVED') return printStopped(error);
    throw asInputError(error);
  } finally {
    routes?.close();
  }
}

function replicaOptionsOf(given: ArgumentsOf<'serve'>): ReplicaOptions {
  const timings = timingsOf(given.heartbeat, given['election-timeout']);
  const every = given['snapshot-every'];
  const quota = given['quota-bytes'];
  const [most, example] = [limits.uncompactedEntries / 2, '… --snapshot-every 1000'];
  return {
    timings,
    ...(every !== undefined && {
      snapshotEveryEntries: wholeNumber(every, '--snapshot-every', 'BAD_OPTION', most, example),
    }),
    ...(quota !== undefined && {
      quotaBytes: wholeNumber(
        quota,
        '--quota-bytes',
        'BAD_OPTION',
        quotaBytesMax,
        '… --quota-bytes 500000000',
      ),
    }),
  };
}

function callTimeoutOf(text: string | undefined): number | undefined {
  const ms = wallTime(text, '--call-timeout', 'BAD_TIME');
  if (ms === undefined || ms <= callTimeoutMsMax) return ms;
  throw new InputError(
    'BAD_TIME',
    `--call-timeout takes at most ${callTimeoutMsMax / 1_000}s; got "${text}".`,
    ['try: … --call-timeout 500ms'],
  );
}

function lineOf(level: Parameters<Log>[0], line: string): string {
  return `${new Date().toISOString()} ${level.padEnd(5)} ${line}`;
}

async function routesAt(address: string | undefined, log: Log): Promise<HttpRoutes | null> {
  if (address === undefined) return null;
  const { HttpRoutes } = await import('./http-routes.ts');
  const routes = await HttpRoutes.listen(address, (line) => log('warn', line));
  log('info', `${routes.url} serves /livez, /readyz and /metrics`);
  return routes;
}

function hooksOf(record: ObservationFile | null, routes: HttpRoutes | null): Partial<StartOptions> {
  return {
    onObservation: (observation, envelope) => {
      record?.add(observation, envelope);
      routes?.metrics.observe(observation);
    },
    ...(routes !== null && { disk: (folder, ended) => routes.metrics.disk(folder, ended) }),
  };
}

/** @returns a function that logs the leader whenever the replica finds one */
function leaderLog(log: Log, routes: HttpRoutes | null): (replica: RunningReplica) => void {
  let [lastTerm, lastLeader] = [0, -1];
  return ({ term, leader }) => {
    if (leader >= 0 && (leader !== lastLeader || term !== lastTerm)) {
      log('info', `term ${term}: replica ${leader} leads`);
      if (term !== lastTerm) routes?.metrics.leaderChanged();
      lastTerm = term;
    }
    lastLeader = leader;
  };
}

async function handOver(replica: RunningReplica, log: Log): Promise<void> {
  const { role, peers } = replica.status();
  if (role !== 'leader' || !peers.some(({ votes }) => votes)) return;
  const startMs = performance.now();
  const isDone = await replica.handOver();
  const took = `${Math.round(performance.now() - startMs)} ms`;
  if (isDone) log('info', `handed the leadership over to replica ${replica.leader} in ${took}`);
  else log('warn', `no other replica took over the leadership in ${took}; this one stops anyway`);
}

/** A removal is no failure, so a supervisor that restarts after failures leaves the replica alone. */
function printStopped({ code, message }: Stopped): number {
  const why = message.startsWith(code) ? message : `${code}: ${message}`;
  process.stderr.write(`${printed([lineOf(code === 'REMOVED' ? 'warn' : 'error', `stopped: ${why}`)])}\n`);
  if (code === 'REMOVED') return exitCodes.held;
  return code === 'THREW' ? exitCodes['internal-error'] : exitCodes.violated;
}

/** Where a replica runs: in a group that it founds, or in one that it joins. */
type Place =
  | {
      readonly folder: string;
      readonly id: number;
      readonly peers: readonly string[];
      readonly movedFrom?: readonly string[];
    }
  | { readonly folder: string; readonly join: readonly string[]; readonly address: string };

/** @throws InputError for options that are missing or do not go together */
function placeOf({ id, peers, join, listen, dir, 'moved-from': movedFrom }: ArgumentsOf<'serve'>): Place {
  const needed = join === undefined && listen === undefined ? { id, peers, dir } : { listen, dir };
  const missing = Object.keys(needed).filter((name) => needed[name as keyof typeof needed] === undefined);
  if (missing.length > 0) {
    const what = `Missing required argument${missing.length === 1 ? '' : 's'}: ${missing.join(', ')}.`;
    throw new InputError('BAD_OPTION', what, help);
  }
  const folder = dir!;
  if (listen !== undefined && movedFrom !== undefined) {
    throw new InputError('BAD_OPTION', '--moved-from goes with --id and --peers, not with --listen.', help);
  }
  if (listen !== undefined) {
    if (id === undefined && peers === undefined)
      return { folder, join: join?.split(',') ?? [], address: listen };
    throw new InputError(
      'BAD_OPTION',
      '--listen does not go with --id and --peers: the group gives the id.',
      help,
    );
  }
  const moved = movedFrom === undefined ? {} : { movedFrom: movedFrom.split(',') };
  if (/^\d{1,3}$/.test(id!)) return { folder, id: Number(id), peers: peers!.split(','), ...moved };
  throw new InputError(
    'BAD_ID',
    `--id takes the position of this replica in --peers, counted from 0; got "${id}".`,
    help,
  );
}

const help = ['try: npx stormglass serve --help'];

function startAt(
  place: Place,
  options: Omit<StartOptions, 'folder'>,
  signal: AbortSignal,
): Promise<RunningReplica> {
  return 'join' in place
    ? joinGroup({ ...options, ...place, signal })
    : startReplica({ ...options, ...place });
}

function endedBy({ reason }: AbortSignal): number {
  return reason === 'SIGINT' ? exitCodes.interrupted : exitCodes.held;
}

function aborted(signal: AbortSignal): Promise<'signal'> {
  return new Promise((end) => {
    if (signal.aborted) end('signal');
    else signal.addEventListener('abort', () => end('signal'));
  });
}
