/** Chooses the requests to race against each timer or scheduled job, and the state and age of the data. */
import { common, isExternalService, shownArea } from '../../../../../properties/backends/atomic/areas.ts';
import { nameOfPair } from '../../../../../properties/backends/atomic/findings.ts';
import type { Side } from '../../../../../properties/backends/atomic/outcome.ts';
import type { Roles } from '../../../../../properties/backends/atomic/roles.ts';
import { firstOfEach } from '../../../../../properties/map-entries.ts';
import type { LeftOutLog } from '../../plan/caps.ts';
import { isBefore, keyOfPosition, type Case, type Request, type Ticking } from '../../plan/trial.ts';
import type { Operation, ScheduledJob, Survey, Timer } from '../../requests/operations.ts';
import { loginOf } from '../../requests/users.ts';
import * as cases from '../../search/cases.ts';
import type { Listed } from '../../search/kind.ts';
import { QUIET_US } from '../../survey/pace.ts';
import { linksOf } from '../../world/starts.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, MONTH_MS } from '../../world/ticks.ts';
import { RANKS } from '../../search/ranks.ts';

export interface TimerTick extends Ticking, Pick<Timer, 'host' | 'names'> {
  /** `timer jobs.ts:12` */
  readonly name: string;
}

export interface JobTick extends Pick<ScheduledJob, 'slots' | 'send' | 'host' | 'names'> {
  /** `scheduled job on orders` */
  readonly name: string;
  /** The names of the first steps of the other scheduled jobs. */
  readonly others: readonly string[];
}

export type Tick = TimerTick | JobTick;

/** Its participants are two ticks, or a tick and a request. A third one is a login for that request. */
export interface TimerCase extends Case<Tick | Request> {
  readonly name: string;
  /** As in `Login`. */
  readonly labels?: readonly string[];
}

/** What the list needs to know of a timer or a job. */
interface Periodic extends Pick<Timer, 'periodMs' | 'names'> {
  readonly isUrgent: boolean;
  readonly heldTimers: readonly string[];
}

const YEAR_MS = 366 * DAY_MS;
/** Most ticks act only on old rows. */
const AGES_MS = [0, HOUR_MS, DAY_MS, MONTH_MS, YEAR_MS].map((ms) => ms && ms + MINUTE_MS);
const DATES_AHEAD_MS_MAX = 20 * YEAR_MS;
const SKIP_EVENTS = 50;
/** Each state is tried with several ages. The last state of the walk comes on top of a route's states. */
const COST_OF_STATE = { withItself: 0.75, withRequest: 1.5 };

export function subjectsOfTimers(survey: Survey, leftOut: LeftOutLog): readonly Listed<TimerCase>[] {
  const { timers = [] } = survey;
  const heldTimers = timers.map(({ key }) => key);
  return timers
    .filter((timer) => usesData(timer, survey))
    .flatMap((timer, _, all) => {
      const tick = tickOf(timer, all);
      const periodic = { ...timer, isUrgent: timer.hasOwnLine, heldTimers };
      return [
        withItself(tick, timer, survey, leftOut),
        ...withOperations(tick, timer, survey, leftOut),
      ].flatMap((young) => listed(periodic, young, survey));
    });
}

/** A queue gives each run of a job to one worker. So a scheduled job races only with requests. */
export function subjectsOfJobs(survey: Survey, leftOut: LeftOutLog): readonly Listed<TimerCase>[] {
  const { timers = [], scheduledJobs = [] } = survey;
  const heldTimers = timers.flatMap(({ key, isPoll }) => (isPoll ? [] : [key]));
  return scheduledJobs.flatMap((job) => {
    const { slots, send, host, names, area } = job;
    const twins = scheduledJobs.filter((other) => other.area === area);
    const name = `scheduled job on ${shownArea(area)}${twins.length > 1 ? ` (${twins.indexOf(job) + 1})` : ''}`;
    const others = scheduledJobs.flatMap((other) => (other === job ? [] : other.names.slice(0, 1)));
    const periodic = { periodMs: slots.everyMs, names, isUrgent: true, heldTimers };
    return withOperations({ name, slots, send, host, names, others }, job, survey, leftOut).flatMap((young) =>
      listed(periodic, young, survey),
    );
  });
}

export function isTick(participant: Tick | Request): participant is Tick {
  return 'slots' in participant;
}

export function isJob(tick: Tick): tick is JobTick {
  return 'send' in tick;
}

export function tickSideOf({ parties }: TimerCase): Side {
  return parties.findIndex(isTick);
}

export function tickAt(given: TimerCase): Tick {
  return given.parties[tickSideOf(given)] as Tick;
}

export function requestsOf({ parties }: TimerCase): readonly Request[] {
  return parties.slice(0, 2).filter((participant): participant is Request => !isTick(participant));
}

/** A package may be the product itself. But the timers of a queue's package only keep its books. */
function usesData({ reads, writes, lookups, hasOwnLine }: Timer, { roles, operations }: Survey): boolean {
  const written = operations.flatMap((operation) => operation.writes);
  if (!hasOwnLine) return common(lookups, written).some((area) => !roles.queues.includes(area));
  const ofRequests = [...roles.read, ...written];
  return common([...reads, ...writes], ofRequests).length > 0 || writes.some(isExternalService);
}

/** A request that only adds to a queue has no conflict with the timer that empties it. */
function meets(
  { reads, writes }: Timer | ScheduledJob,
  operation: Operation,
  { queues, incidental }: Roles,
): boolean {
  const shared = [...common(operation.writes, [...reads, ...writes]), ...common(operation.lookups, writes)];
  const ownReads = operation.statements.flatMap((statement) =>
    common(statement.reads, statement.writes).length > 0 ? statement.reads : [],
  );
  return shared.some(
    (area) =>
      !incidental.includes(area) &&
      !isExternalService(area) &&
      (!queues.includes(area) || (ownReads.includes(area) && !operation.hasJobs)),
  );
}

function tickOf(timer: Timer, all: readonly Timer[]): TimerTick {
  const { key, slots, host, names, lines } = timer;
  // A helper may set all timers.
  const lineOf = (candidate: Timer): string =>
    candidate.lines.find((line) =>
      all.every((other) => other === candidate || !other.lines.includes(line)),
    ) ??
    candidate.lines[0] ??
    '';
  const twins = all.filter((other) => other.lines.join() === lines.join() || lineOf(other) === lineOf(timer));
  const nth = twins.length > 1 ? ` (${twins.indexOf(timer) + 1})` : '';
  return { name: `timer ${lineOf(timer)}${nth}`, key, slots, host, names };
}

/** Its states are those after the writes that it may find, and the last one of the walk. */
function withItself(tick: Tick, timer: Timer, survey: Survey, leftOut: LeftOutLog): readonly TimerCase[] {
  const host = otherReplica(tick.host, survey);
  if (host === tick.host) return [];
  const positions = survey.operations
    .flatMap(({ instances }) => instances.map(({ position }) => position))
    .sort((a, b) => (isBefore(a, b) ? -1 : 1));
  const writers = survey.operations.filter(({ writes }) => common(writes, timer.reads).length > 0);
  const afterWrites = writers.flatMap(
    ({ samples: [sample] }) =>
      positions.find((position) => sample !== undefined && isBefore(sample.start, position)) ?? [],
  );
  const states = firstOfEach(
    [...afterWrites.slice(0, 1), ...positions.slice(-1), ...afterWrites.slice(1)],
    keyOfPosition,
  );
  const parties = [tick, { ...tick, host }];
  const quietUs = Math.max(QUIET_US, ...writers.map((writer) => writer.quickUs));
  const name = nameOfPair(tick.name, tick.name);
  return leftOut.take('states', name, states, COST_OF_STATE.withItself).map((position) => ({
    name,
    start: { ...position, then: [] },
    parties,
    expected: { status: '', writes: false },
    quietUs,
    hasJobs: false,
    links: [],
  }));
}

/** @returns the cases of each operation that meets it */
function withOperations(
  tick: Tick,
  work: Timer | ScheduledJob,
  survey: Survey,
  leftOut: LeftOutLog,
): readonly (readonly TimerCase[])[] {
  return survey.operations
    .filter((operation) => meets(work, operation, survey.roles))
    .map((operation) => withRequests(tick, operation, survey, leftOut));
}

function withRequests(
  tick: Tick,
  operation: Operation,
  survey: Survey,
  leftOut: LeftOutLog,
): readonly TimerCase[] {
  const name = nameOfPair(tick.name, operation.name);
  return leftOut.take('states', name, operation.samples, COST_OF_STATE.withRequest).map((sample) => {
    const given = cases.caseOf(sample, [], [operation], survey);
    const request = cases.sentTo(sample.request, otherReplica(tick.host, survey, sample.request.http?.host));
    const login = loginOf(request, survey.operations);
    const requests = [request, ...(login === null ? [] : [login.request])];
    return {
      ...given,
      name,
      parties: [tick, ...requests],
      ...(login !== null && { labels: login.labels }),
      links: linksOf([...sample.start.then, ...requests], survey.ids, sample.start.call + 1),
    };
  });
}

/** @param usual the host to take if it is of another service */
function otherReplica(host: number, { replicas = [] }: Survey, usual = host): number {
  const own = replicas.find((hosts) => hosts.includes(host) && hosts.includes(usual));
  return own?.find((replica) => replica !== host) ?? usual;
}

function listed(
  { periodMs, names, isUrgent, heldTimers }: Periodic,
  young: readonly TimerCase[],
  survey: Survey,
): readonly Listed<TimerCase>[] {
  const [first] = young;
  if (first === undefined) return [];
  // Each trial moves the clocks by one period.
  const ages = agesOf(survey).filter((ms) => ms + MINUTE_MS * 2 >= Math.min(periodMs, MONTH_MS));
  const own = ages.flatMap((ageMs) => young.map((given) => ({ ...given, ageMs, heldTimers })));
  return [
    cases.listed(first.name, own, {
      rank: RANKS.timers,
      isUrgent,
      events: SKIP_EVENTS + 6 * names.length,
      trialsPerCase: 2,
    }),
  ];
}

/** A recording has the dates of its day, which may be years after the clock of a run. */
function agesOf({ operations, wallMs = 0 }: Survey): readonly number[] {
  const values = operations.flatMap(({ instances }) =>
    instances.flatMap(({ fields }) => [...fields.values()]),
  );
  const aheadMs = values
    .flatMap((value) =>
      /^\d{4}-\d\d-\d\d($|T[\d:.]+Z$)/.test(String(value)) ? [Date.parse(String(value)) - wallMs] : [],
    )
    .filter((ms) => ms > YEAR_MS - MONTH_MS && ms < DATES_AHEAD_MS_MAX);
  if (aheadMs.length === 0) return AGES_MS;
  return [
    ...new Set([
      ...AGES_MS,
      ...[Math.min(...aheadMs), Math.max(...aheadMs)].map((ms) => Math.ceil(ms + 2 * MONTH_MS)),
    ]),
  ];
}
