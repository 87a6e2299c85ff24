/** Tests for stale caches: after two overlapping requests, each replica's reads must fit a serial order. */
import { partsOf } from '../../../../properties/backends/atomic/all-or-nothing.ts';
import { common } from '../../../../properties/backends/atomic/areas.ts';
import { describeTwoSteps, nameOfPair } from '../../../../properties/backends/atomic/findings.ts';
import type { DataChange, Outcome } from '../../../../properties/backends/atomic/outcome.ts';
import { hasSucceeded, nameIn } from '../../../../properties/backends/atomic/outcome.ts';
import type { Race } from '../../../../properties/backends/atomic/race.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import type { LeftOutLog } from '../plan/caps.ts';
import { keyOfTrial, type Case, type Request, type Trial } from '../plan/trial.ts';
import { formatHttpRequest, textsOf } from '../requests/fields.ts';
import { exampleOf, isSafe, type Operation, type Survey } from '../requests/operations.ts';
import { distanceOf, otherEditOf, partnersOfOtherOperation } from '../requests/partners.ts';
import * as cases from '../search/cases.ts';
import type { Asking, TrialChecker, Listed, Search, TrialKind } from '../search/kind.ts';
import * as pairs from '../search/pairs.ts';
import type { Hosts } from '../world/hosts.ts';
import type { Move } from '../world/moves.ts';
import { restart } from '../world/programs.ts';
import { RANKS } from '../search/ranks.ts';

/** Its participants are A, B, and the read that follows them. A is that read too, or another write. */
interface ReadCase extends Case<Request> {
  readonly name: string;
}

/**
 * A quick trial meets the memory that earlier ones have left. `flush` sends the write alone before it, so
 * that the program drops its entry. Any other trial starts the replicas anew.
 */
type Schedule =
  | (pairs.PairSchedule & { readonly waits: boolean })
  | { readonly type: 'flush'; readonly nth: number };
type ReadTrial = Trial<ReadCase, Schedule>;
type Compared = Race | 'unsure' | null;

/** A cache may be stale for so long. */
const STALE_US = 60_000_000;
/** The side of the read on the first replica. */
const READ = 2;

export const staleReads: TrialKind<ReadTrial> = {
  id: 'stale-reads',
  nameOf: ({ name }) => name,
  cost: 5,

  list: (survey, leftOut) =>
    survey.operations.flatMap((writer) => (isSafe(exampleOf(writer)) ? [] : listed(writer, survey, leftOut))),

  *trialsOf(given, search) {
    const { checker, progress } = search;
    const plain = { kind: staleReads.id, case: given, isOnOne: true, repeat: 0 };
    const forwards = yield* flushed(
      { ...plain, isQuick: checker.isRestoring, schedule: { ...pairs.ordered(0, 1), waits: false } },
      search,
    );
    progress.hasVerdict ||= hasSucceeded(forwards, 1) && !cases.isLoggedOut(forwards);
    const placements = pairs.hasTwoReplicas(given, checker.hosts) ? [true, false] : [true];
    return holdsIn(forwards, given, checker).flatMap((hold) =>
      placements.map((isOnOne) => ({ ...plain, isOnOne, schedule: { ...pairs.overlap(hold), waits: true } })),
    );
  },

  *check(trial, search) {
    const { checker } = search;
    for (const waits of [false, true]) {
      const quick = { ...trial, isQuick: checker.isRestoring, schedule: { ...trial.schedule, waits } };
      const found = yield* compare(quick, yield* flushed(quick, search), checker, (run) =>
        flushed(run, search),
      );
      if (found === null || found === 'unsure') return found === null ? 'passed' : 'undecided';
    }
    return { trial, isHarmful: true, data: [] };
  },

  moves(trial, hosts) {
    const { case: given, schedule, isQuick } = trial;
    const read = cases.requestOf(given, READ);
    const replicas = replicasOf(given, hosts);
    if (schedule.type === 'flush')
      return pairs.movesOfRequests({ ...trial, isOnOne: true, schedule: pairs.ordered(1) }, hosts);
    const anew: Move = { type: 'script', script: (_, { harness }) => restart(harness, replicas) };
    const wait: Move = { type: 'script', script: (_, { harness }) => harness.sleep(STALE_US) };
    return [
      ...(isQuick === true ? [] : [anew]),
      ...pairs.movesOfRequests({ ...trial, schedule }, hosts),
      { type: 'settle' },
      ...(schedule.waits ? [wait] : []),
      ...replicas.map((host, i): Move => ({
        type: 'send',
        side: READ + i,
        request: cases.sentTo(read, host),
      })),
    ];
  },

  *verdict(trial, outcome, check) {
    const found = yield* compare(trial, outcome, check, function* (wanted) {
      return yield wanted;
    });
    if (found === 'unsure') return pairs.UNSURE;
    if (found === null) return cases.passedIfLoggedIn(outcome);
    const given = trial.case;
    const [a, b, read] = given.parties as readonly [Request, Request, Request];
    const both = a.route === b.route ? `two requests ${a.route}` : `${a.route} and ${b.route}`;
    const message = `After ${both} at once, ${read.route} stays stale. A minute later it shows what it shows after neither order of the two.`;
    const onTwo = !trial.isOnOne && pairs.hasTwoReplicas(given, check.hosts);
    const { hit } = outcome;
    const write = outcome.steps.findLast((step) => step.owner === 1 && partsOf(step, check.roles).length > 0);
    const described = describeTwoSteps({
      rule: staleReads.id,
      name: given.name,
      route: read.route,
      message,
      cause: (first) =>
        `Fails when B runs while A waits for the response${first}. Passes when B runs before or after A.`,
      requests: cases.shownAsPair([a, b], outcome, onTwo ? 'on another replica' : ''),
      steps:
        hit === null
          ? []
          : [
              [`A ${hit.isLookup ? 'reads' : 'writes'}`, hit],
              ['Before A goes on, B writes', write ?? hit],
            ],
      isKnownBy: 'first',
      outcome,
      runs: ['together', 'A then B', 'B then A'],
      rows: found.rows.filter(({ area }) => area.startsWith('client/')).map((row) => ({ ...row, data: '' })),
    });
    return { state: 'found', described, isHarmful: true };
  },

  variantOf: (schedule) => (schedule.type === 'flush' ? 0 : pairs.variantOfPair(schedule)),
  aimOf: (schedule) => (schedule.type === 'overlap' ? schedule.hold : null),
};

/** Each flush has a number of its own, so that it really runs. */
function* flushed(trial: ReadTrial, { seen }: Search<ReadTrial>): Asking<ReadTrial, Outcome> {
  const nth = seen.add(`flush ${seen.size}`).size;
  if (trial.isQuick === true) yield { ...trial, repeat: 0, schedule: { type: 'flush', nth } };
  return yield trial;
}

function listed(writer: Operation, survey: Survey, leftOut: LeftOutLog): readonly Listed<ReadCase>[] {
  const { operations } = survey;
  const [sample] = writer.samples;
  if (sample === undefined) return [];
  const readers = operations
    .filter((reader) => mayRemember(reader, writer))
    .flatMap((reader) =>
      partnersOfOtherOperation(sample, writer, reader, operations)
        .slice(0, 1)
        .map((read) => ({ reader, read })),
    )
    .sort(
      (a, b) => distanceOf(sample.request, a.read, a.reader) - distanceOf(sample.request, b.read, b.reader),
    );
  const edit = otherEditOf(sample, writer, operations);
  return leftOut.take('readers', writer.name, readers).map(({ reader, read }) => {
    const name = `${nameOfPair(reader.name, writer.name)}, then a read`;
    const { request } = sample;
    const rivals = operations
      .filter((other) => other !== writer && other.samples.length > 0 && mayRemember(reader, other))
      .flatMap((other) =>
        partnersOfOtherOperation(sample, writer, other, operations)
          .slice(0, 1)
          .filter((rival) => !isSafe(rival) && distanceOf(request, rival, other) <= 0)
          .map((first) => ({ first, other })),
      );
    const plain = [read, ...(formatHttpRequest(edit) === formatHttpRequest(request) ? [] : [edit])].map(
      (first) => ({
        first,
        other: writer,
      }),
    );
    const own = [...plain, ...leftOut.take('readers', name, rivals)].map(({ first, other }) => ({
      ...cases.caseOf({ ...sample, request: first }, [request, read], [writer, other], survey),
      name,
      ageMs: 0,
    }));
    return cases.listed(name, own, { rank: RANKS.staleReads, events: 2 * writer.events, trialsPerCase: 4 });
  });
}

/** A read that never asks a server may still have the data of a write to its path. */
function mayRemember({ remembered = [], reads, name }: Operation, writer: Operation): boolean {
  const pathOf = (route: string): string => route.split(' ')[1] ?? '';
  if (remembered !== 'all') return common(remembered, writer.writes).length > 0;
  return (
    common(reads, writer.writes).length > 0 ||
    (reads.length === 0 && writer.writes.length > 0 && pathOf(name) === pathOf(writer.name))
  );
}

function replicasOf(given: ReadCase, hosts: Hosts): readonly number[] {
  return hosts.replicasOf(cases.requestOf(given, READ).http?.host ?? -1);
}

/**
 * A read is held after it has read what B changes. A write is held after its change, before it fills a cache.
 */
function holdsIn(
  { steps }: Outcome,
  given: ReadCase,
  { roles }: TrialChecker,
): readonly ReturnType<typeof nameIn>[] {
  const own = steps.filter(({ owner }) => owner === 0);
  const written = steps.flatMap((step) => (step.owner === 1 ? partsOf(step, roles) : []));
  const isRead = isSafe(cases.requestOf(given, 0));
  const meets = ({ reads, commits }: Step): boolean => common(isRead ? reads : commits, written).length > 0;
  return own
    .filter(meets)
    .map((step) => nameIn(own, step))
    .reverse();
}

function withoutReads(outcome: Outcome): Outcome {
  const steps = outcome.steps.filter(({ owner }) => typeof owner !== 'number' || owner < READ);
  return { ...outcome, responses: outcome.responses.slice(0, READ), steps };
}

/** Each replica may fit another order. If the data itself fits none, the pair has a race of its own. */
function* compare(
  trial: ReadTrial,
  outcome: Outcome,
  checker: TrialChecker,
  run: (trial: ReadTrial) => Asking<ReadTrial, Outcome>,
): Asking<ReadTrial, Compared> {
  const { case: given, schedule } = trial;
  if (schedule.type === 'flush' || outcome.hit === null) return null;
  const hasWritingRead = outcome.steps.some(
    (step) => typeof step.owner === 'number' && step.owner >= READ && partsOf(step, checker.roles).length > 0,
  );
  if (hasWritingRead) return null;
  const facts = {
    ...pairs.plainFacts(checker),
    requests: textsOf(given.parties),
    ignoresUnread: true,
    allowsErrors: true,
  };
  const known = new Map<string, Outcome>();
  const checked = (shown: (candidate: Outcome) => Outcome): Asking<ReadTrial, Compared> =>
    pairs.compareWithOrders<ReadTrial>(shown(outcome), facts, function* (order, repeat) {
      const wanted = { ...trial, repeat, schedule: { ...(order ?? schedule), waits: schedule.waits } };
      const reference = known.get(keyOfTrial(wanted)) ?? (yield* run(wanted));
      known.set(keyOfTrial(wanted), reference);
      return shown(reference);
    });
  const ofData = yield* checked(withoutReads);
  if (ofData !== null) return ofData === 'unsure' ? ofData : null;
  for (const side of replicasOf(given, checker.hosts).keys()) {
    const withRead = (candidate: Outcome): Outcome => {
      const { status = '', body = '', result } = candidate.responses[READ + side] ?? {};
      const name = cases.requestOf(given, READ).route;
      const read: DataChange = {
        kind: 'response',
        area: `client/${name}`,
        name,
        after: result === 'succeeded' ? body : status,
      };
      return { ...withoutReads(candidate), changes: [read, ...candidate.changes] };
    };
    const found = yield* checked(withRead);
    if (found !== null) return found;
  }
  return null;
}
