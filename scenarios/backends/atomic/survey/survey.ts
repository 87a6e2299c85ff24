/**
 * The survey, in which `atomicCalls()` learns a backend. It makes the workload's calls one after another,
 * watches the idle system, and resends chosen requests on restored data. That shows what each route reads and
 * writes, which jobs it causes, and whether restoring the data is enough to repeat it.
 */
import { common, isAmong, shownArea } from '../../../../properties/backends/atomic/areas.ts';
import { isLog } from '../../../../properties/backends/atomic/bookkeeping.ts';
import { responseIn } from '../../../../properties/backends/atomic/outcome.ts';
import type { Background, Roles, Seen } from '../../../../properties/backends/atomic/roles.ts';
import { learnBackground, learnRoles, ownerOf } from '../../../../properties/backends/atomic/roles.ts';
import {
  areasIn,
  isInsert,
  lastingCommits,
  namesOfSteps,
  withAll,
  type Step,
} from '../../../../properties/backends/atomic/steps.ts';
import { unreadFieldsIn } from '../../../../properties/backends/atomic/unread-fields.ts';
import { firstOfEach } from '../../../../properties/map-entries.ts';
import { beginWork, REST } from '../../changed/work.ts';
import { showProgress } from '../../../engine/run/phases.ts';
import type { LeftOutEntry } from '../plan/caps.ts';
import type { Settings } from '../plan/options.ts';
import type { PlannedCall, Request } from '../plan/trial.ts';
import type { Operation, StartUp, Survey, Timer } from '../requests/operations.ts';
import { exampleOf, isSafe } from '../requests/operations.ts';
import { bodyOf } from '../requests/users.ts';
import type { TrialHarness, Script } from '../world/harness.ts';
import { timersOf } from '../world/programs.ts';
import type { UniqueKeys } from '../world/server-data.ts';
import { walk } from '../world/walk.ts';
import { constantsOf } from './constants.ts';
import { hazardsIn } from './hazards.ts';
import { learnHeaders } from './headers.ts';
import { isLongEnough } from './long-enough.ts';
import { pollPeriodUs, quickUsOf, quietUsOf } from './pace.ts';
import { placesOf } from './places.ts';
import { ownStepsIn, Prober, type Probed, type Probes } from './prober.ts';
import { findScheduledJobs, type Schedules } from './scheduled-jobs.ts';
import { findTimers } from './timers.ts';
import { traitsOf } from './traits.ts';
import { uniqueFields, WalkLog, type Logged } from './walk-log.ts';

const ENDED = 'timers may be missing, because a program failed when atomicCalls() moved its clock forward';
/** Longer than the period of most timers that programs have. */
const IDLE_US = 65_000_000;
/** The jobs of the walk end first. */
const AFTER_WALK = { quietUs: 10_000_000, maxUs: 30_000_000 };

/** A request, its response, and a sync of the disk now and then. */
const EVENTS_PER_STEP = 3;

/** An operation with its requests in the walk, and those that were sent again. */
interface Draft extends Probes {
  readonly name: string;
  readonly logged: readonly Logged[];
  readonly seen: readonly Seen[];
}

/** The facts that hold for all operations. */
interface System {
  readonly roles: Roles;
  readonly uniqueKeys: UniqueKeys;
  readonly periodUs: number;
  readonly hasMail: boolean;
  readonly comparesBody: (request: Request) => boolean;
}

/** A request whose body is compared counts even if it only reads. @throws Obstacle */
export function* survey(
  harness: TrialHarness,
  planned: readonly PlannedCall[],
  { comparesBody, skips }: Settings,
): Script<Survey> {
  const log = new WalkLog(harness);
  const calls = yield* walkEnough(harness, planned, log);
  beginWork(REST);
  const startUps = startUpsOf(harness, log.all[0]?.walked.fromUs ?? 0);
  const { events: walkEvents, wallMs } = harness;
  const uniqueKeys = harness.data.obstacle() === null ? harness.data.uniqueKeys() : new Map();
  yield* harness.settle({ ...AFTER_WALK, isWork: ({ commits }) => commits.length > 0 });
  const idle = (yield* harness.stepsDuring(IDLE_US)).filter(({ to }) => to !== 'service');
  const learnt = learnBackground(idle);
  const periodUs = pollPeriodUs(
    idle,
    areasIn(
      log.all.flatMap((logged) => ownSteps(logged, learnt)),
      'commits',
    ),
  );
  const prober = new Prober(harness, learnt, periodUs);
  const drafts: Draft[] = [];
  const untried: string[] = [];
  const byOperation = [...log.byOperation(yield* learnHeaders(harness, learnt, log.all))];
  for (const [i, [name, logged]] of byOperation.entries()) {
    showProgress(`operation ${i + 1} of ${byOperation.length}`);
    beginWork(name);
    const request = exampleOf({ instances: logged });
    const asksDatabase = logged.some((sent) =>
      ownSteps(sent, learnt).some(({ sender }) => harness.hosts.isClient(sender)),
    );
    if (request.http !== undefined || asksDatabase) {
      const probes = yield* prober.probe(
        logged,
        isSafe(request) && !comparesBody(request) ? null : log.first,
      );
      drafts.push({ name, logged, ...probes, seen: seenOf(name, logged, probes.probed, learnt) });
    } else if (!log.all.some((sent) => sent.request.call === request.call && sent.request.http !== undefined))
      untried.push(`${name} sends no HTTP, gRPC or database request`);
  }
  const jobs = drafts.map((draft) => draft.jobs);
  const background = { ...learnt, jobs: namesOfSteps(jobs.flat()) };
  const roles = learnRoles(
    drafts.flatMap(({ seen }) => seen),
    idle,
    jobs,
    background,
  );
  const system = { roles, uniqueKeys, periodUs, hasMail: harness.hosts.hasMail, comparesBody };
  const operations: Operation[] = [];
  for (const draft of drafts) {
    beginWork(draft.name);
    const operation = operationOf(withoutMiddleware(draft, roles), system);
    const isReader = !skips('stale-reads') && operation.samples.length === 0 && isSafe(exampleOf(operation));
    operations.push(
      isReader ? { ...operation, remembered: yield* prober.remembered(draft.logged) } : operation,
    );
  }
  const obstacle = operations.some(({ samples }) => samples.length > 0) ? null : log.obstacle;
  if (obstacle !== null) untried.push(`the data of ${obstacle.replace(': ', ' could not be saved: ')}`);
  const failing = new Map(byOperation.flatMap(([name, logged]) => failureOf(name, logged, operations)));
  const working = byOperation.length - failing.size;
  if (obstacle === null)
    for (const operation of operations)
      if (operation.samples.length === 0 && !isSafe(exampleOf(operation)) && !failing.has(operation.name))
        untried.push(`${operation.name} never succeeded when atomicCalls() sent it again`);
  const timers: Timer[] = [];
  const replicas = harness.hosts.services.map(({ hosts }) => hosts);
  const parties = { operations, timers, startUps, replicas, wallMs };
  const surveyed = {
    walk: calls,
    roles: { ...roles, unreadFields: unreadFieldsSoFar(harness, drafts) },
    ...parties,
    ...loginBefore(harness, log.all[0]?.walked.fromUs ?? 0),
    ids: harness.gate.ids,
    walkEvents,
    working,
    failing,
    untried,
    leftOut: leftOutIn(harness, roles),
  };
  // A program may not stand the jumps of its clock. The rest of the survey holds even then.
  harness.result = surveyed;
  if (skips('timers') || operations.every(({ samples }) => samples.length === 0)) return surveyed;
  untried.push(ENDED);
  beginWork(REST);
  const { jobs: scheduledJobs, queues } = yield* findPeriodicWork(harness, surveyed, idle);
  untried.splice(untried.indexOf(ENDED), 1);
  return {
    ...surveyed,
    scheduledJobs,
    roles: {
      ...roles,
      queues: withAll(roles.queues, queues),
      unreadFields: unreadFieldsSoFar(harness, drafts),
    },
    leftOut: leftOutIn(harness, roles),
  };
}

function unreadFieldsSoFar(
  { steps }: TrialHarness,
  drafts: readonly Draft[],
): NonNullable<Roles['unreadFields']> {
  // A migration names all columns, but it neither looks up rows nor changes them.
  const background = steps.answered.filter(
    ({ root, isLookup, writes, keys }) =>
      root.kind !== 'call' && (isLookup || writes.length + keys.length > 0),
  );
  return unreadFieldsIn(
    drafts.flatMap(({ seen }) => seen),
    [...drafts.flatMap(({ jobs }) => jobs), ...firstOfEach(background, ({ text }) => text)],
  );
}

const AREAS_LEFT_OUT = {
  logs: 'several routes only append to it, so it counts as a log',
  unusedCounts: 'no request that worked uses the result of its changes',
  caches: 'requests fill it after a miss, so it may lack entries',
  queues: 'it is the bookkeeping of a queue',
  incidental: 'requests write it whether they succeed or fail',
} as const;

function leftOutIn(harness: TrialHarness, roles: Roles): readonly LeftOutEntry[] {
  for (const [role, reason] of Object.entries(AREAS_LEFT_OUT))
    for (const area of roles[role as keyof typeof AREAS_LEFT_OUT] ?? [])
      harness.leftOut.add({ subject: shownArea(area), reason });
  return [...harness.leftOut.entries, ...guessedReadsIn(harness)];
}

export function guessedReadsIn({ steps, hosts }: TrialHarness): readonly LeftOutEntry[] {
  return steps.answered.flatMap(({ facts, server, isGuessedRead = false }) => {
    if (!isGuessedRead) return [];
    const reason = `only its path says that it reads. If so, write stub(…, { reads: ['${facts.shape.replaceAll('*', ':id')}'] }); if not, reads: []`;
    return { subject: `${facts.shape} to ${hosts.roleOf(server).service}`, reason, isGuess: true };
  });
}

/** @returns the calls that it has made */
function* walkEnough(
  harness: TrialHarness,
  planned: readonly PlannedCall[],
  log: WalkLog,
): Script<readonly PlannedCall[]> {
  let calls = planned;
  yield* walk(harness, planned, {
    *before(position) {
      if (position.request > 0 || !isLongEnough(planned, position.call, log.all.length))
        return yield* log.before(position);
      calls = planned.slice(0, position.call);
      harness.leftOut.add({
        subject: 'the survey',
        reason: `its calls make many requests, so it made only ${calls.length} of ${planned.length}`,
      });
      return false;
    },
    after: (walked) => log.after(walked),
  });
  return calls;
}

/** It adds the timers to the survey. @param idle the steps of a time without requests */
function* findPeriodicWork(
  harness: TrialHarness,
  { operations, roles, timers, untried }: Survey & { readonly timers: Timer[]; readonly untried: string[] },
  idle: readonly Step[],
): Script<Schedules> {
  const written = operations
    .flatMap((operation) => operation.writes)
    .filter((area) => !roles.queues.includes(area));
  const polls = idle.filter(({ reads, writes }) => common([...reads, ...writes], written).length === 0);
  const closed = yield* findTimers(harness, timers, untried, ({ name }) =>
    polls.some((poll) => poll.name === name),
  );
  // A worker waits for a job, or marks the one that it takes.
  if (!polls.some(({ blocks, writes }) => blocks || writes.length > 0)) return { jobs: [], queues: [] };
  timersOf(harness).close(closed.filter((key) => !timers.some((timer) => timer.key === key && timer.isPoll)));
  return yield* findScheduledJobs(harness, { polls, written, read: roles.read });
}

/** @param untilUs the time of the first call */
function startUpsOf({ hosts, steps }: TrialHarness, untilUs: number): readonly StartUp[] {
  const early = steps.answered.filter(
    ({ takenUs, root, sender }) =>
      takenUs < untilUs && (root.kind === 'timer' || (root.kind === 'boot' && root.host === sender)),
  );
  return hosts.services.flatMap(({ name, kind, hosts: own, isInSetUp = false }) => {
    const writes = [
      ...new Set(early.flatMap((step) => (own.includes(step.sender) ? lastingCommits(step) : []))),
    ];
    return kind === 'program' && (writes.length > 0 || isInSetUp)
      ? [{ service: name, hosts: own, writes, isInSetUp }]
      : [];
  });
}

/** @param untilUs the time of the first call */
function loginBefore({ hosts, steps }: TrialHarness, untilUs: number): Pick<Survey, 'login'> {
  const early = steps.answered.filter(({ takenUs }) => takenUs < untilUs);
  // The checks of readiness only read.
  const requests = early.filter(
    ({ sender, to, isLookup }) => hosts.isClient(sender) && to === 'service' && !isLookup,
  );
  if (requests.length === 0) return {};
  const caused = early.filter(({ takenUs }) =>
    requests.some((request) => request.takenUs <= takenUs && takenUs <= request.answeredUs),
  );
  const routes = [...new Set(requests.map(({ facts }) => facts.shape))];
  return { login: { routes, reads: areasIn(caused, 'reads'), writes: areasIn(caused, 'commits') } };
}

function ownSteps({ walked }: Logged, background: Background): readonly Step[] {
  const sent = [{ side: 0, call: walked.call, fromUs: walked.fromUs, toUs: walked.toUs }];
  return walked.steps.filter((step) => step.to !== 'service' && ownerOf(step, sent, background) === 0);
}

function seenOf(
  kind: string,
  logged: readonly Logged[],
  probed: readonly Probed[],
  background: Background,
): readonly Seen[] {
  return [
    ...logged.map((sent) => ({
      kind,
      steps: ownSteps(sent, background),
      status: sent.walked.status,
      isSafe: isSafe(sent.request),
      body: bodyOf(sent),
    })),
    ...probed.map(({ outcome, sample }) => ({
      kind,
      steps: ownStepsIn(outcome),
      status: 200,
      isSafe: isSafe(sample.request),
      body: responseIn(outcome, 0).body,
    })),
  ];
}

/** @returns what its last request got, if none has succeeded */
function failureOf(
  name: string,
  logged: readonly Logged[],
  operations: readonly Operation[],
): [string, string][] {
  const hasSample = operations.some((operation) => operation.name === name && operation.samples.length > 0);
  if (hasSample || logged.some(({ hasSucceeded }) => hasSucceeded)) return [];
  const status = logged.at(-1)?.walked.status ?? 0;
  return [[name, status === 0 ? 'no response' : `status ${status}`]];
}

/** Otherwise each pair of routes would meet in the table that it writes. */
function withoutMiddleware(draft: Draft, { middleware = [] }: Roles): Draft {
  const seen = draft.seen.map((sent) => ({
    ...sent,
    steps: sent.steps.filter(({ name }) => !middleware.includes(name)),
  }));
  return { ...draft, seen };
}

function operationOf(draft: Draft, system: System): Operation {
  const { name, logged, seen, probed, outcomes, jobs } = draft;
  const { roles } = system;
  const steps = [...seen.flatMap((sent) => sent.steps), ...jobs];
  const writes = areasIn(steps, 'commits');
  const isOwn = (area: string): boolean => !roles.incidental.includes(area);
  const successes = seen.filter((sent) => sent.status < 400 && areasIn(sent.steps, 'commits').some(isOwn));
  const always = writes.filter((area) =>
    successes.every((sent) => areasIn(sent.steps, 'commits').includes(area)),
  );
  const request = exampleOf({ instances: logged });
  const counts = !isSafe(request) || system.comparesBody(request) || writes.some(isOwn);
  const mails = Number(probed.some(({ outcome }) => outcome.changes.some(({ kind }) => kind === 'mail')));
  const most = (isWanted: (step: Step) => boolean): number =>
    Math.max(0, ...seen.map((sent) => sent.steps.filter(isWanted).length)) + jobs.filter(isWanted).length;
  const isUsable = ({ isAsInWalk, outcome, sample }: Probed): boolean =>
    !isAsInWalk || responseIn(outcome, 0).result === 'succeeded' || sample.expected.writes;
  // A trial need not wait for a job that only adds rows which no request reads.
  const hasJobs = jobs.some((step) =>
    step.commits.some(
      (area) =>
        step.to === 'outside' ||
        isAmong(area, roles.read) ||
        !(isLog(area, roles) || (isInsert(step) && step.keys.length === 0)),
    ),
  );
  const changes = steps.filter(
    (step) => step.hasResult && step.writes.some((area) => isOwn(area) && !isLog(area, roles)),
  );
  const removals = changes.filter((step) => step.removes === true).length;
  const quietUs = quietUsOf(outcomes, jobs, system.periodUs);
  const unique = uniqueFields(logged);
  const requests = logged.map(({ fields }, i) => ({ fields, steps: seen[i]?.steps ?? [] }));
  return {
    name,
    instances: logged.map(({ request: own, position, fields, hasSucceeded, got = '', asker = [] }) => ({
      request: { ...own, route: name },
      position,
      fields,
      hasSucceeded,
      got,
      asker,
    })),
    unique,
    places: placesOf(requests.filter((_, i) => logged[i]?.hasSucceeded)),
    constants: constantsOf(request.route, requests),
    removes: removals === 0 ? undefined : removals === changes.length ? 'only' : 'some',
    samples: (counts ? probed.filter(isUsable) : []).map(({ sample }) => ({
      ...sample,
      request: { ...sample.request, route: name },
    })),
    lookups: areasIn(
      steps.filter(({ isLookup, canStop }) => isLookup || canStop),
      'reads',
    ),
    reads: areasIn(steps, 'reads'),
    writes,
    usual: withAll(always, areasIn(jobs, 'commits')),
    steps: most(() => true),
    writingSteps: most((step) => step.writes.length > 0) + mails,
    statements: firstOfEach(steps, (step) => step.name).map((step) => ({
      name: step.name,
      reads: step.reads,
      writes: step.writes,
    })),
    ...hazardsOf(draft, unique, system),
    events: Math.max(
      0,
      ...(hasJobs ? probed.map(({ events }) => events) : []),
      EVENTS_PER_STEP * most(() => true),
    ),
    quietUs,
    quickUs: hasJobs ? quietUs : quickUsOf(outcomes, system.hasMail),
    hasJobs,
    usesMemory: probed.some(({ isAsInWalk }) => !isAsInWalk),
    traits: traitsOf(
      seen.map((sent) => sent.steps),
      hasJobs,
      roles,
    ),
  };
}

function hazardsOf(
  { logged, seen }: Draft,
  unique: readonly string[],
  { roles, uniqueKeys }: System,
): Pick<Operation, 'hazards' | 'checksUnique'> {
  const ignored = [...roles.incidental, ...roles.queues, ...roles.caches];
  const hazards = seen
    .flatMap(({ steps }) => hazardsIn(steps, uniqueKeys))
    .filter(({ area }) => !ignored.includes(area));
  const checked = new Set(hazards.flatMap((hazard) => hazard.checked));
  return {
    hazards: [...new Set(hazards.map(({ area }) => area))],
    checksUnique: logged.some(({ fields }) => unique.some((name) => checked.has(String(fields.get(name))))),
  };
}
