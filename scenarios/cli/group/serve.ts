/** `stormglass serve`: runs one replica of a real cluster as a process, until a signal stops it. */
import { joinGroup, startReplica } from '../../../core/host/index.ts';
import type { RunningReplica, StartOptions, Stopped } from '../../../core/host/index.ts';
import { HostError } from '../../../core/host/host-error.ts';
import type { Envelope, Observation } from '../../../core/observe.ts';
import { exitCodes } from '../../../reports/result/verdict.ts';
import { InputError } from '../../input/input-error.ts';
import { ObservationFile } from '../../recording/observation-file.ts';
import type { Outlet } from '../../output/outlet.ts';
import { stopOnSignal } from '../../input/stop-on-signal.ts';
import type { ArgumentsOf } from '../commands.ts';
import { networkOf } from './network-flags.ts';

/**
 * Runs until a signal arrives or the replica stops by itself.
 * @returns 0 after SIGTERM or SIGHUP, 130 after SIGINT, 1 if the replica stopped, 3 if it threw an error
 */
export async function serve(given: ArgumentsOf<'serve'>, outlet: Outlet): Promise<number> {
  const place = placeOf(given);
  const record = given.observe === undefined ? null : new ObservationFile(given.observe);
  const stop = stopOnSignal();
  let running: RunningReplica | null = null;
  let leading = '';
  const printLeader = (): void => {
    if (running === null) return;
    const { leader, term } = running;
    const now = leader < 0 ? '' : `term ${term}: replica ${leader} leads`;
    if (now !== leading && now !== '') outlet.say([now]);
    leading = now;
  };
  const hooks: Omit<StartOptions, 'folder'> = {
    ...networkOf(given),
    onNotice: (line) => outlet.say([line]),
    onEvent: () => {
      record?.flush();
      printLeader();
    },
    ...(record !== null && { onObservation: (o: Observation, e: Envelope) => record.add(o, e) }),
    ...(given.cluster !== undefined && { cluster: given.cluster }),
    ...(given.bind !== undefined && { bind: given.bind }),
  };
  running = await startAt(place, hooks, stop);
  if (running === null) return endedBy(stop);
  outlet.say([
    `replica ${running.id} listens on ${running.address}; start ${running.boot} in ${place.folder}; SIGTERM or Ctrl-C stops it`,
  ]);
  const end = await Promise.race([aborted(stop), running.stopped]);
  await running.stop();
  record?.close();
  if (end === 'signal') return endedBy(stop);
  return printStopped(end);
}

function printStopped({ code, message }: Stopped): number {
  process.stderr.write(`stopped: ${message.startsWith(code) ? message : `${code}: ${message}`}\n`);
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

/** @returns null if a signal came before the replica was a member */
async function startAt(
  place: Place,
  hooks: Omit<StartOptions, 'folder'>,
  signal: AbortSignal,
): Promise<RunningReplica | null> {
  try {
    return await ('join' in place
      ? joinGroup({ ...place, ...hooks, signal })
      : startReplica({ ...place, ...hooks }));
  } catch (error) {
    if (!(error instanceof HostError)) throw error;
    if (error.code === 'NOT_JOINED') return null;
    throw new InputError(error.code, error.what, [error.next]);
  }
}

function endedBy({ reason }: AbortSignal): number {
  return reason === 'SIGINT' ? exitCodes.interrupted : exitCodes.held;
}

function aborted(signal: AbortSignal): Promise<'signal'> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve('signal');
    else signal.addEventListener('abort', () => resolve('signal'));
  });
}
