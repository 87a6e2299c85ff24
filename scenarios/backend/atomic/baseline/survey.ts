/**
 * The script of the baseline run. It makes the walk, watches the idle system, and then sends chosen requests
 * again from their states. So it learns what each kind of request reads and writes, which jobs it causes, and
 * whether restored data is enough to repeat it.
 */
import { common, isAmong, isLog } from '../../../../properties/atomic/areas.ts';
import type { Outcome, OwnedStep } from '../../../../properties/atomic/outcome.ts';
import type { Background, Roles, Seen } from '../../../../properties/atomic/roles.ts';
import { learnBackground, learnRoles, ownerOf } from '../../../../properties/atomic/roles.ts';
import type { Step } from '../../../../properties/atomic/steps.ts';
import { areasIn, withAll } from '../../../../properties/atomic/steps.ts';
import type { Baseline, Kind, Sample } from '../requests/kinds.ts';
import { isSafe } from '../requests/kinds.ts';
import type { Lab, Script } from '../world/lab.ts';
import { climb, laddersOf, sampleAtLimit } from './ladders.ts';
import { jobsOf, pollPeriodUs, QUIET_US, quietUsOf } from './pace.ts';
import type { SavedData } from '../world/server-data.ts';
import { restore, sendAll } from '../world/starts.ts';
import { sendAlone, TrialRun } from '../world/trial-run.ts';
import type { PlannedCall, Request } from '../trial.ts';
import type { Logged } from './walk-log.ts';
import { uniqueFields, WalkLog } from './walk-log.ts';
import { walk } from '../world/walk.ts';

/** Longer than the period of most timers that programs have. */
const IDLE_US = 65_000_000;
/** The jobs of the walk end first. */
const [WALK_QUIET_US, WALK_US_MAX] = [10_000_000, 30_000_000];
/** Work that follows a request by a short timer. */
const JOB_QUIET_US = 1_500_000;
const SAMPLES_MAX = 3;
const RESCUES_MAX = 3;

/** A request, sent again from its state. */
interface Probed {
  readonly sample: Sample;
  readonly saved: SavedData;
  readonly outcome: Outcome;
  readonly isAsInWalk: boolean;
}

interface Draft {
  readonly name: string;
  readonly logged: readonly Logged[];
  readonly probes: readonly Probed[];
  readonly jobs: readonly Step[];
  readonly quietUs: number;
}

/** @param comparesBody whether a request counts even if it only reads. @throws Obstacle */
export function* survey(
  lab: Lab,
  calls: readonly PlannedCall[],
  comparesBody: (request: Request) => boolean,
): Script<Baseline> {
  const log = new WalkLog(lab);
  yield* walk(lab, calls, log);
  yield* lab.settle({
    quietUs: WALK_QUIET_US,
    maxUs: WALK_US_MAX,
    isWork: ({ commits }) => commits.length > 0,
  });
  const from = lab.steps.answered.length;
  yield* lab.sleep(IDLE_US);
  const idle = lab.steps.answered.slice(from).filter(({ to }) => to !== 'service');
  const learnt = learnBackground(idle);
  const ownSteps = ({ walked }: Logged): readonly Step[] => {
    const sent = [{ side: 0, call: walked.call, fromUs: walked.fromUs, toUs: walked.toUs }] as const;
    return walked.steps.filter((step) => step.to !== 'service' && ownerOf(step, sent, learnt) === 0);
  };
  const periodUs = pollPeriodUs(idle, areasIn(log.all.flatMap(ownSteps), 'commits'));
  const prober = new Prober(lab, learnt, periodUs);
  const drafts: Draft[] = [];
  const untried: string[] = [];
  for (const [name, logged] of log.byKind()) {
    const { request } = logged[0]!;
    if (
      request.http !== undefined ||
      logged.some((one) => ownSteps(one).some(({ sender }) => lab.hosts.isClient(sender)))
    )
      drafts.push(
        yield* prober.draft(name, logged, isSafe(request) && !comparesBody(request) ? null : log.first),
      );
    else if (!log.all.some((one) => one.request.call === request.call && one.request.http !== undefined))
      untried.push(`${name} sends no request of HTTP or gRPC, and none to a database`);
  }
  const background = {
    ...learnt,
    jobs: withAll(
      [],
      drafts.flatMap(({ jobs }) => jobs.map(({ name }) => name)),
    ),
  };
  const seen = drafts.flatMap(({ name: kind, logged, probes }): Seen[] => [
    ...logged.map((one) => ({
      kind,
      steps: ownSteps(one),
      status: one.walked.status,
      isSafe: isSafe(one.request),
    })),
    ...probes.map(({ outcome, sample }) => ({
      kind,
      steps: ownIn(outcome),
      status: 200,
      isSafe: isSafe(sample.request),
    })),
  ]);
  const roles = learnRoles(
    seen,
    idle,
    drafts.map(({ jobs }) => jobs),
    background,
  );
  const kinds = drafts.map((draft) =>
    kindOf(
      draft,
      seen.filter(({ kind }) => kind === draft.name),
      roles,
      comparesBody,
    ),
  );
  const limited: Kind[] = [];
  for (const [i, kind] of kinds.entries())
    limited.push(yield* withLimit(lab, kind, drafts[i]!.probes, kinds, roles));
  const obstacle = kinds.some(({ samples }) => samples.length > 0) ? null : log.obstacle;
  if (obstacle !== null) untried.push(`the data of ${obstacle.replace(': ', ' could not be saved: ')}`);
  else
    for (const { name, instances, samples } of kinds)
      if (samples.length === 0 && !isSafe(instances[0]!.request))
        untried.push(`${name} never succeeded in the baseline run`);
  return { walk: calls, roles, kinds: limited, ids: lab.gate.ids, untried };
}

function ownIn({ steps }: Outcome): readonly OwnedStep[] {
  return steps.filter(({ owner, to }) => owner === 0 && to !== 'service');
}

class Prober {
  readonly #lab: Lab;
  readonly #background: Background;
  readonly #periodUs: number;

  constructor(lab: Lab, background: Background, periodUs: number) {
    this.#lab = lab;
    this.#background = background;
    this.#periodUs = periodUs;
  }

  /** @param first the state before the walk. Null: the kind needs no sample unless it writes */
  *draft(name: string, logged: readonly Logged[], first: SavedData | null): Script<Draft> {
    const kept = logged.filter(({ saved }) => saved !== null);
    const writing = kept.filter(({ hasWritten }) => hasWritten);
    const chosen =
      writing.length > SAMPLES_MAX ? [...writing.slice(0, SAMPLES_MAX - 1), writing.at(-1)!] : writing;
    const probes: Probed[] = [];
    for (const one of chosen) probes.push(yield* this.#probe(one, one.saved!, probes.length === 0));
    // Earlier calls may have used up what it needs.
    for (const one of first === null || chosen.length > 0 ? [] : logged.slice(0, RESCUES_MAX)) {
      const probed = yield* this.#probe({ ...one, position: { call: 0, request: 0 } }, first!, false);
      if (probed.sample.expected.writes && probed.outcome.responses[0]!.result === 'succeeded')
        probes.push({ ...probed, isAsInWalk: true });
      if (probes.length > 0) break;
    }
    if (probes.length === 0 && first !== null && kept.length > 0)
      probes.push(yield* this.#probe(kept[0]!, kept[0]!.saved!, true));
    const [probed] = probes;
    const mayHaveJobs =
      probed?.outcome.steps.some(
        (step) => step.owner !== 0 && !this.#background.routine.includes(step.name),
      ) === true;
    const again = mayHaveJobs ? yield* this.#run(probed.sample.request, probed.saved, true) : probed?.outcome;
    const outcomes = probed === undefined ? [] : [probed.outcome, again!];
    const jobs = jobsOf(outcomes, this.#background);
    return { name, logged, probes, jobs, quietUs: quietUsOf(outcomes, jobs, this.#periodUs) };
  }

  *#probe(logged: Logged, saved: SavedData, waitsForJobs: boolean): Script<Probed> {
    const { request, position, walked } = logged;
    const outcome = yield* this.#run(request, saved, waitsForJobs);
    const { status, result } = outcome.responses[0]!;
    const writes = ownIn(outcome).some(({ commits }) => commits.length > 0);
    const wroteInWalk = walked.steps.some(
      ({ root, commits }) => root.kind === 'call' && root.id === walked.call && commits.length > 0,
    );
    // The walk knows only the status of HTTP, which is 200 for gRPC and GraphQL.
    const isSameStatus = /^\d+( with an error result)?$/.test(status)
      ? Number.parseInt(status) === walked.status
      : result === 'succeeded' || !wroteInWalk;
    const isAsInWalk = isSameStatus && (writes || !wroteInWalk);
    const expected = isAsInWalk ? { status, writes } : { status: '', writes: wroteInWalk };
    return { sample: { start: { ...position, then: [] }, request, expected }, saved, outcome, isAsInWalk };
  }

  *#run(request: Request, saved: SavedData, waitsForJobs: boolean): Script<Outcome> {
    const lab = this.#lab;
    const { routine } = this.#background;
    const quietUs = waitsForJobs ? Math.max(JOB_QUIET_US, this.#periodUs) : QUIET_US;
    const settle = (run: TrialRun, us: number): Script =>
      lab.settle({
        quietUs: us,
        maxUs: WALK_US_MAX,
        isWork: (step) => run.isWork(step) || (run.counts(step) && !routine.includes(step.name)),
      });
    yield* restore(lab, saved);
    // The state may have jobs of earlier requests.
    yield* settle(
      new TrialRun(lab, this.#background),
      waitsForJobs ? Math.max(QUIET_US, this.#periodUs) : QUIET_US,
    );
    const before = waitsForJobs && lab.hosts.hasMail && lab.data.obstacle() === null ? lab.data.save() : null;
    const run = new TrialRun(lab, this.#background);
    run.send(0, request);
    yield* run.waitForResponses();
    yield* settle(run, quietUs);
    const changes = before?.changes(run.answeredMs) ?? [];
    before?.release();
    return run.outcome(changes);
  }
}

function kindOf(
  { name, logged, probes, jobs, quietUs }: Draft,
  seen: readonly Seen[],
  roles: Roles,
  comparesBody: (request: Request) => boolean,
): Kind {
  const steps = [...seen.flatMap((one) => one.steps), ...jobs];
  const writes = areasIn(steps, 'commits');
  const successes = seen.filter(
    ({ status, steps }) =>
      status < 400 && steps.some(({ commits }) => commits.some((area) => !roles.incidental.includes(area))),
  );
  const always = writes.filter((area) =>
    successes.every((one) => areasIn(one.steps, 'commits').includes(area)),
  );
  const { request } = logged[0]!;
  const counts =
    !isSafe(request) || comparesBody(request) || writes.some((area) => !roles.incidental.includes(area));
  const mails = probes.some(({ outcome }) => outcome.changes.some(({ kind }) => kind === 'mail')) ? 1 : 0;
  const most = (isWanted: (step: Step) => boolean): number =>
    Math.max(0, ...seen.map((one) => one.steps.filter(isWanted).length)) + jobs.filter(isWanted).length;
  const isUsable = ({ isAsInWalk, outcome, sample }: Probed): boolean =>
    !isAsInWalk || outcome.responses[0]!.result === 'succeeded' || sample.expected.writes;
  return {
    name,
    instances: logged.map(({ request, position, fields, hasSucceeded }) => ({
      request: { ...request, route: name },
      position,
      fields,
      hasSucceeded,
    })),
    unique: uniqueFields(logged),
    samples: counts
      ? probes
          .filter(isUsable)
          .map(({ sample }) => ({ ...sample, request: { ...sample.request, route: name } }))
      : [],
    lookups: areasIn(
      steps.filter(({ isLookup, canStop }) => isLookup || canStop),
      'reads',
    ),
    reads: areasIn(steps, 'reads'),
    writes,
    usual: withAll(always, areasIn(jobs, 'commits')),
    steps: most(() => true),
    writingSteps: most((step) => step.writes.length > 0) + mails,
    quietUs,
    hasJobs: jobs.some(({ to, commits }) =>
      commits.some((area) => to === 'outside' || !isLog(area) || isAmong(area, roles.read)),
    ),
    usesMemory: probes.some(({ isAsInWalk }) => !isAsInWalk),
  };
}

/** Whether the kind checks something before it writes, so that repeats may reach a limit. */
export function mayHaveLimit({ samples: [first], lookups, writes }: Kind, { caches }: Roles): boolean {
  return (
    first !== undefined &&
    (!first.expected.writes || common(lookups, writes).some((area) => !caches.includes(area)))
  );
}

function* withLimit(
  lab: Lab,
  kind: Kind,
  probes: readonly Probed[],
  all: readonly Kind[],
  roles: Roles,
): Script<Kind> {
  if (kind.usesMemory || !mayHaveLimit(kind, roles)) return kind;
  const first = kind.samples[0]!;
  const { saved } = probes.find(({ sample }) => sample.start === first.start)!;
  for (const ladder of laddersOf(first, kind, all, roles)) {
    yield* restore(lab, saved);
    const found = yield* climb(lab, ladder);
    if (found === null) continue;
    const sample = sampleAtLimit(first, found);
    yield* restore(lab, saved);
    yield* sendAll(lab, roles, sample.start.then, kind.quietUs);
    const run = yield* sendAlone(lab, roles, sample.request, kind.quietUs);
    // A limit that outlasts the data is in the memory of a program.
    if (run.outcome([]).responses[0]!.status !== found.status) return { ...kind, usesMemory: true };
    return { ...kind, samples: [first, sample, ...kind.samples.slice(1)] };
  }
  return kind;
}
