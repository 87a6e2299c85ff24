/** Connections that were opened, refused or ended. */
import { causeWithId, isBoot } from '../../../core/text/causes.ts';
import { processName } from '../../../core/text/subprocess.ts';
import type { Change, Connection, HttpMessage } from '../../../properties/programs/requests/connections.ts';
import {
  connectionsOf,
  firstAt,
  isComplete,
  isUpgrade,
} from '../../../properties/programs/requests/connections.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import type { Request } from '../../../properties/programs/requests/requests.ts';
import { requestsOf } from '../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { exact, instant } from '../../words/figures.ts';
import { oneLine } from '../../words/observation-words.ts';
import type { Entry } from './entry.ts';
import type { Moment } from './noted.ts';
import { inOrder, whenAndWho, whyAndWhere } from './noted.ts';
import { shortRequest } from './shorten.ts';
import { connectionAtEnd, requestsAtEnd, wholeRun } from './whole-run.ts';

/** An end that learns later than this of what the other one did gets an entry of its own. */
const LATE_US = 500_000;
const REQUEST_MAX = 60;
const REQUESTS_SHOWN = 2;

/** A program stopped, and all its connections with it. */
interface Stop extends Moment {
  readonly host: number;
  readonly how: 'crashed' | 'lost power' | 'ended';
}

interface Run {
  readonly record: RunRecord;
  readonly requests: ReadonlyMap<string, Request>;
  readonly stops: readonly Stop[];
  /** The requests and connections as they were at the end of the whole run. */
  readonly finalRequests: ReadonlyMap<string, Request>;
  readonly finalConnections: ReadonlyMap<Connection, Connection>;
}

export function connectionEntries(record: RunRecord): readonly Entry[] {
  const run = {
    record,
    requests: new Map(requestsOf(record).map((one) => [one.id, one])),
    stops: stopsOf(record),
    finalRequests: requestsAtEnd(record),
    finalConnections: new Map(
      [...connectionsOf(record)].map(([name, one]) => [one, connectionAtEnd(record, name)]),
    ),
  };
  return inOrder(
    [...connectionsOf(record).values()].flatMap((connection) =>
      connection.number === undefined
        ? failure(run, connection)
        : [opening(run, connection), ...ending(run, connection)],
    ),
  );
}

function stopsOf({ observations, steps }: RunRecord): readonly Stop[] {
  return observations.flatMap(({ step, observation }, observed): Stop[] => {
    const moment = { step, observed, host: steps.host[step]! };
    if (observation.kind === 'exited') return [{ ...moment, how: 'ended' }];
    if (observation.kind !== 'crashed') return [];
    return [{ ...moment, how: observation.power === true ? 'lost power' : 'crashed' }];
  });
}

/** An attempt that did not succeed. */
function failure(run: Run, connection: Connection): Entry[] {
  const { record, stops } = run;
  const { changes, client, server, port } = connection;
  const [attempt, end] = [changes[0]!, changes.find(({ isClient }, i) => isClient && i > 0)];
  const stop = stops.find(({ host, observed }) => host === client && observed > attempt.observed);
  if (end?.change === 'exits' || (end === undefined && stop !== undefined)) return [];
  const to = `${hostName(server, record)}:${port}`;
  const text =
    end === undefined
      ? `began to connect to ${to}, and ${waitOf(run, connection)}`
      : end.change === 'refused' || end.change === 'reset'
        ? `could not connect to ${to}: the connection was refused`
        : end.change === 'timed-out'
          ? `could not connect to ${to}: the attempt timed out`
          : end.change === 'unreachable'
            ? `could not connect to ${to}: it used an address that ${hostName(server, record)} no longer had`
            : `gave up connecting to ${to}${reasonOf(end)}`;
  const about = { ...whenAndWho(record, end ?? attempt), ...whyAndWhere(attempt) };
  return [{ kind: 'connection', ...about, peer: server, text, isBad: true }];
}

/** Says what became of an attempt that does not end within the timeline. */
function waitOf({ record, finalConnections }: Run, connection: Connection): string {
  const end = finalConnections.get(connection)!.changes.find(({ isClient }, i) => isClient && i > 0);
  if (end === undefined) return 'never got a response';
  const when = instant(wholeRun(record).steps.at[end.step]!);
  return end.change === 'connected' ? `was connected at ${when}` : `the attempt ended at ${when}`;
}

function opening({ record }: Run, connection: Connection): Entry {
  const { changes, number, server } = connection;
  return {
    kind: 'connection',
    ...whenAndWho(
      record,
      changes.find(({ change }) => change === 'connected')!,
    ),
    ...whyAndWhere(changes[0]!),
    peer: server,
    text: `opened ${nameOf(record, connection, true)}`,
    isRoutine: number === 1 || isPlainHttp(connection) || isAtStart(record, connection),
  };
}

/** A program may open several connections to one server when it starts. */
function isAtStart(record: RunRecord, { changes: [attempt], client, server }: Connection): boolean {
  const hasEnded = ({ change, observed }: Change): boolean =>
    observed < attempt!.observed && !change.startsWith('connect');
  const cause = causeWithId(attempt!.cause);
  return (
    cause.kind === 'boot' &&
    cause.boot === 1 &&
    ![...connectionsOf(record).values()].some(
      (other) => other.client === client && other.server === server && other.changes.some(hasEnded),
    )
  );
}

/** The first thing that ended it, and the other end's view if that came much later. */
function ending(run: Run, connection: Connection): Entry[] {
  const { record } = run;
  const { changes, client, server } = connection;
  const since = changes.find(({ change }) => change === 'connected')!.observed;
  const later = changes.filter(({ observed }) => observed > since);
  const stops = run.stops.filter(
    ({ host, observed }) => (host === client || host === server) && observed > since,
  );
  const first = stops[0] !== undefined && stops[0].step <= (later[0]?.step ?? Infinity) ? stops[0] : later[0];
  if (first === undefined) return [];
  const isClient = 'how' in first ? first.host === client : first.isClient;
  const peer = isClient ? server : client;
  const learnt = later.find((one) => one.isClient !== isClient);
  const lateUs =
    (learnt === undefined ? record.untilUs : record.steps.at[learnt.step]!) - record.steps.at[first.step]!;
  const everLearns = run.finalConnections
    .get(connection)!
    .changes.slice(changes.length - later.length)
    .some((one) => one.isClient !== isClient);
  const isUnaware = !everLearns && lateUs > LATE_US && stops.every(({ host }) => host !== peer);
  const open = unanswered(run, connection);
  const name = nameOf(record, connection, isClient);
  const remarks = [
    ...(open.length > 0 ? [`no response had come for ${listOf(open)}`] : []),
    ...(hasOpenTransaction(run, connection) ? ['its transaction was open'] : []),
    ...(isUnaware ? [`${hostName(peer, record)} never noticed`] : []),
  ];
  const entry: Entry = {
    kind: 'connection',
    ...whenAndWho(record, first),
    ...('how' in first ? {} : whyAndWhere(first)),
    ...(open[0] !== undefined && ('how' in first || isBoot(first.cause)) && { cause: open[0].cause }),
    endedConnection: connection.number,
    peer,
    peerSubprocess: isClient ? undefined : changes[0]?.subprocess,
    text: ['how' in first ? `${first.how}, which ended ${name}` : wordsOf(first, name), ...remarks].join(
      '; ',
    ),
    ...('how' in first || first.change === 'exits'
      ? { stopped: { name, remarks } }
      : { isClosed: isClose(first) }),
    ...weightOf(run, connection, 'how' in first ? null : first),
  };
  if (learnt === undefined || lateUs <= LATE_US) return [entry];
  const before = `it had ended at the other end ${exact(Math.round(lateUs / 1_000))} ms before`;
  const text = `${wordsOf(learnt, nameOf(record, connection, !isClient))}; ${before}`;
  const { kind, isBad = false, isRoutine = false } = entry;
  const about = {
    ...whenAndWho(record, learnt),
    ...whyAndWhere(learnt),
    peer: entry.host!,
    peerSubprocess: isClient ? changes[0]?.subprocess : undefined,
  };
  return [
    entry,
    { kind, ...about, text, isBad, isRoutine, endedConnection: connection.number, isClosed: isClose(learnt) },
  ];
}

/** @param end null: a program stopped */
function weightOf(run: Run, connection: Connection, end: Change | null): Pick<Entry, 'isBad' | 'isRoutine'> {
  const isBusy = unanswered(run, connection).length > 0 || hasOpenTransaction(run, connection);
  if (isBusy || end?.error !== undefined) return { isBad: true, isRoutine: false };
  if (isPlainHttp(connection)) return { isBad: false, isRoutine: true };
  if (end?.change !== 'ends' && end?.change !== 'closes') return { isBad: true, isRoutine: false };
  // Pools close idle connections in a timer, and some open one only to ask for the server's version.
  const isSpare =
    end.timerMs !== undefined || requestsOn(run, connection).every(({ isRoutine }) => isRoutine);
  return {
    isBad: false,
    isRoutine: end.isClient && connection.requests[0]?.facts?.kind === 'statement' && isSpare,
  };
}

function hasOpenTransaction(run: Run, connection: Connection): boolean {
  const last = requestsOn(run, connection).at(-1);
  const part = last?.facts.transaction;
  return last?.inTransaction === true && part !== 'commit' && part !== 'rollback';
}

function requestsOn({ requests }: Run, connection: Connection): readonly Request[] {
  return connection.requests.flatMap(({ request }) => requests.get(request) ?? []);
}

function isClose({ change }: Change): boolean {
  return change === 'ends' || change === 'closes';
}

function wordsOf(change: Change, name: string): string {
  switch (change.change) {
    case 'exits':
      return `ended, which closed ${name}`;
    case 'peer-ended':
      return `saw the end of ${name}`;
    case 'timed-out':
      return `lost ${name}: it timed out`;
    case 'reset':
      return `lost ${name}: it was reset`;
    default:
      return `${change.change === 'resets' ? 'reset' : 'closed'} ${name}${reasonOf(change)}`;
  }
}

function reasonOf({ timerMs, timerLine, error }: Change): string {
  const from = timerLine === undefined ? '' : ` from ${timerLine}`;
  const timer = timerMs === undefined ? '' : ` in a timer of ${exact(timerMs)} ms${from}`;
  return error === undefined ? timer : `${timer} with ${oneLine(error)}`;
}

/** `its connection 2 to db`, `connection 2 from api`. */
function nameOf(
  record: RunRecord,
  { client, server, number, ofServer, changes }: Connection,
  isClient: boolean,
): string {
  const kind = isUpgrade(ofServer.messages.at(-1)) ? ' (WebSocket)' : '';
  return isClient
    ? `its connection ${number} to ${hostName(server, record)}${kind}`
    : `connection ${number} from ${processName(hostName(client, record), changes[0]?.subprocess)}${kind}`;
}

function isPlainHttp({ ofClient: { sent, messages }, ofServer }: Connection): boolean {
  const last = ofServer.messages.at(-1);
  const isOver = last === undefined || (isComplete(last) && !isUpgrade(last));
  return messages.length > 0 && isOver && sent.every(({ form }) => form === 'head' || form === 'body');
}

/** The requests whose answers the client never got. */
function unanswered(run: Run, connection: Connection): { text: string; cause: string }[] {
  const taken = requestsOn(run, connection);
  const { ofClient, ofServer } = connection;
  const final = run.finalConnections.get(connection)!.ofServer;
  const isHeard = (response: HttpMessage | undefined): boolean =>
    response !== undefined && firstAt(final.read, response.head.to) !== undefined;
  const first = Math.max(taken.length, ofServer.messages.length);
  const untaken = ofClient.messages.filter((_, i) => i >= first && !isHeard(final.messages[i]));
  return [
    ...taken
      .filter(({ id }) => run.finalRequests.get(id)?.heard === -1)
      .map((one) => ({ text: shortRequest(one, REQUEST_MAX), cause: one.cause })),
    ...untaken.map(({ head }) => head),
  ];
}

function listOf(open: readonly { readonly text: string }[]): string {
  const shown = open.slice(0, REQUESTS_SHOWN).map(({ text }) => text);
  const more = open.length - shown.length;
  return [...shown, ...(more > 0 ? [`${more} more`] : [])].join(' and ');
}
