/** Learns from the baseline run what services do in the background, and which requests are long-lived. */
import assert from 'node:assert';
import { group, pairs } from 'd3-array';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import type { ProgramsPlan } from '../../../../properties/property.ts';
import { requestsOf, wholeText, type Request } from '../../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../../properties/run/run-record.ts';
import {
  Activity,
  keyOf,
  requestName,
  type WorkName,
} from '../../../../properties/programs/services/activity.ts';
import type { BackgroundWork, Baseline } from '../../../../properties/baseline.ts';
import { ErrorLog } from '../../../../properties/programs/services/error-log.ts';
import { isStarting } from '../../../../properties/backends/health/fault-excuses.ts';
import { runsUserCode, serviceNameAt } from '../../../../properties/programs/services/service-at.ts';
import { eventOf, notesOf, replayNotes, type PlacedNote } from '../../../engine/run/record-notes.ts';

type Services = ProgramsPlan['services'];

/** A response that takes this long may be a stream or a long poll. */
const LASTING_US = 2_000_000;
/** Servers have started by this time. */
const STARTS_US = 1_000_000;
/** The work that calls leave behind is mostly done after this time. */
const LINGERS_US = 1_000_000;
/** The rest of the baseline run is too short to show a longer period. */
const PERIOD_MAX_US = 6_000_000;

interface BaselineRun {
  readonly record: RunRecord;
  readonly services: Services;
  readonly notes: readonly PlacedNote[];
  readonly requests: readonly Request[];
  /** When each response of HTTP was complete, by its request. */
  readonly endsUs: ReadonlyMap<string, number>;
  readonly restsFromUs: number;
}

export function usualWorkOf(record: RunRecord, services: Services): Required<Baseline> {
  const notes = notesOf(record);
  const lastCallUs = notes.findLast(({ note }) => note.kind === 'completed')?.atUs ?? 0;
  const requests = requestsOf(record);
  const endsUs = responseEnds(notes);
  const run = { record, services, notes, requests, endsUs, restsFromUs: lastCallUs + LINGERS_US };
  const listeners = notes.flatMap(({ note, host }) => (note.kind === 'listened' ? nameOf(run, host) : []));
  return {
    listeners: [...new Set(listeners)],
    lastingRoutes: lastingRoutes(run),
    errors: usualErrors(run),
    background: backgroundWork(run),
  };
}

function nameOf({ services }: BaselineRun, host: number): string {
  return serviceNameAt(services, host);
}

function responseEnds(notes: readonly PlacedNote[]): ReadonlyMap<string, number> {
  const endsUs = new Map<string, number>();
  /** The latest request of HTTP/1 on each connection. Of HTTP/2, notes tell only the head of a response. */
  const latest = new Map<string, string>();
  const ofStreams = new Set<string>();
  for (const { note, atUs } of notes) {
    if (note.kind === 'requestTaken' && note.stream !== undefined) ofStreams.add(note.request);
    else if (note.kind === 'requestTaken') latest.set(note.via ?? '', note.request);
    else if (note.kind === 'requestAnswered' && ofStreams.has(note.request)) endsUs.set(note.request, atUs);
    else if (note.kind === 'dataSent' && !note.isClient && note.isLast === true)
      endsUs.set(latest.get(note.connection) ?? '', atUs);
  }
  return endsUs;
}

function lastingRoutes(run: BaselineRun): readonly string[] {
  const { record, requests, endsUs } = run;
  const lasting = requests.filter(({ id, facts, taken }) => {
    if (facts.kind !== 'http') return false;
    const fromUs = eventOf(record, taken).at;
    const toUs = endsUs.get(id);
    // A slow request that writes, or that meets the start of its server, is no long poll.
    const mayPoll = toUs === undefined || (facts.effect === 'reads' && fromUs >= STARTS_US);
    return mayPoll && (toUs ?? record.untilUs) - fromUs >= LASTING_US;
  });
  return [...new Set(lasting.map(({ server, facts }) => `${nameOf(run, server)} ${facts.shape}`))];
}

function usualErrors({ services, notes }: BaselineRun): readonly string[] {
  const log = new ErrorLog({ services });
  replayNotes(notes, log.on);
  const workedUs = notes.find(({ note }) => note.kind === 'completed' && note.outcome === 'ok')?.atUs;
  return log.kinds.flatMap((all) => (isStarting(lastOf(all).at, workedUs) ? [] : firstOf(all).key));
}

/** The order matters: a warning names only the first work of a service that has changed. */
function backgroundWork(run: BaselineRun): readonly BackgroundWork[] {
  const { services, notes, requests, record } = run;
  const activity = new Activity({ services });
  replayNotes(notes, activity.on);
  const own = requests.filter(
    ({ asker, facts, isRoutine }) =>
      runsUserCode(services, asker) &&
      facts.kind !== 'file' &&
      facts.routine === undefined &&
      isRoutine !== true,
  );
  const atRest = own.filter(({ taken }) => eventOf(record, taken).at >= run.restsFromUs);
  const all = [
    ...subscriptions(run, own, activity),
    ...polls(run, atRest),
    ...blockingPolls(run, own, activity),
    ...timers(run),
    ...keptConnections(run, activity),
  ];
  return firstOfEach(all, keyOf);
}

function isBackground({ root }: Request): boolean {
  return root.kind === 'boot' || root.kind === 'timer';
}

function workOf(run: BaselineRun, kind: 'poll' | 'subscription', request: Request): BackgroundWork {
  const { asker, server, facts, place } = request;
  const service = nameOf(run, asker);
  const peer = nameOf(run, server);
  return { kind, service, peer, request: requestName(facts, kind), place, periodUs: 0, count: 0 };
}

/** Subscriptions for calls come and go, so only those count that a program makes by itself. */
function subscriptions(run: BaselineRun, requests: readonly Request[], activity: Activity): BackgroundWork[] {
  const isStream = ({ id, facts, answered, taken }: Request): boolean =>
    facts.kind === 'http' &&
    answered >= 0 &&
    !run.endsUs.has(id) &&
    eventOf(run.record, taken).at < run.restsFromUs;
  return [...group(requests, (one) => keyOf(workOf(run, 'subscription', one))).values()].flatMap((alike) => {
    if (!alike.every((one) => isBackground(one) && (one.facts.action === 'subscribes' || isStream(one))))
      return [];
    const work = workOf(run, 'subscription', firstOf(alike));
    const count = activity.connectionsWith(work);
    return count === 0 ? [] : { ...work, count };
  });
}

/** A poll has the same values each time, apart from times. The work of a backlog has not. */
function polls(run: BaselineRun, atRest: readonly Request[]): BackgroundWork[] {
  const withoutTimes = (request: Request): string =>
    `${request.asker} ${wholeText(request).replaceAll(/\d{10,}|\d{4}-\d\d-\d\d[T ][\d:.]+/g, '#')}`;
  return [...group(atRest.filter(isBackground), withoutTimes).values()].flatMap((alike) => {
    const periodUs = periodOf(
      run,
      alike.map(({ taken }) => eventOf(run.record, taken).at),
    );
    return periodUs === null ? [] : { ...workOf(run, 'poll', firstOf(alike)), periodUs };
  });
}

function blockingPolls(run: BaselineRun, requests: readonly Request[], activity: Activity): BackgroundWork[] {
  return requests
    .filter((one) => one.facts.blocks === true && one.answered < 0 && isBackground(one))
    .map((one) => workOf(run, 'poll', one))
    .filter((work) => activity.connectionsWith(work) > 0);
}

function timers(run: BaselineRun): BackgroundWork[] {
  const rounds = run.notes.flatMap(({ note, host, atUs }) =>
    note.kind === 'loopRan' && atUs >= run.restsFromUs && host < run.record.servers
      ? { name: { ...namesOf(run, 'timer', host, null), place: note.place }, atUs }
      : [],
  );
  return [...group(rounds, ({ name }) => keyOf(name)).values()].flatMap((alike) => {
    const periodUs = periodOf(
      run,
      alike.map(({ atUs }) => atUs),
    );
    return periodUs === null ? [] : { ...firstOf(alike).name, periodUs, count: 0 };
  });
}

function keptConnections(run: BaselineRun, activity: Activity): BackgroundWork[] {
  const opened = run.notes.flatMap(({ note, host, atUs }) =>
    note.kind === 'connectionOpened' && runsUserCode(run.services, host) && host < run.record.servers
      ? { name: namesOf(run, 'connection', host, note.peer), atUs }
      : [],
  );
  return [...group(opened, ({ name }) => keyOf(name)).values()].flatMap((alike) => {
    const { name, atUs } = lastOf(alike);
    const isKept = atUs < run.restsFromUs && activity.connectionsWith(name) > 0;
    return isKept ? { ...name, periodUs: 0, count: 0 } : [];
  });
}

function namesOf(run: BaselineRun, kind: WorkName['kind'], host: number, peer: number | null): WorkName {
  return {
    kind,
    service: nameOf(run, host),
    peer: peer === null ? '' : nameOf(run, peer),
    request: '',
    place: '',
  };
}

/** The longest gap in the rest; null: what came at these times does not go on to its end. */
function periodOf({ record, restsFromUs }: BaselineRun, timesUs: readonly number[]): number | null {
  const all = [restsFromUs, ...timesUs, record.untilUs];
  const gapsUs = pairs(all, (before, us) => us - before);
  const periodUs = gapsUs.slice(1, -1).reduce((most, us) => Math.max(most, us), 0);
  const isSteady = lastOf(gapsUs) <= periodUs + LINGERS_US && firstOf(gapsUs) <= PERIOD_MAX_US;
  return timesUs.length >= 2 && isSteady && periodUs <= PERIOD_MAX_US ? periodUs : null;
}

function firstOf<T>([first]: readonly T[]): T {
  assert(first !== undefined, 'a group is not empty');
  return first;
}

function lastOf<T>(all: readonly T[]): T {
  return firstOf(all.slice(-1));
}
