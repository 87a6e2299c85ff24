/**
 * Searches the cases of one subject for a trial that breaks the rule. It only asks for trials, so it runs on
 * restored data as well as in fresh worlds.
 */
import type { HalfDone } from '../../../../properties/atomic/all-or-nothing.ts';
import { judgeHalfDone } from '../../../../properties/atomic/all-or-nothing.ts';
import { Runs } from '../../../../properties/atomic/noise.ts';
import type { Outcome, Side } from '../../../../properties/atomic/outcome.ts';
import { causedSteps, SIDES } from '../../../../properties/atomic/outcome.ts';
import type { Race } from '../../../../properties/atomic/race.ts';
import { A_THEN_B, B_THEN_A, isHarmful, judgeRace } from '../../../../properties/atomic/race.ts';
import type { Roles } from '../../../../properties/atomic/roles.ts';
import { asksAgain, fieldsOf, putsSameTarget, textOf } from '../requests/fields.ts';
import { faultsOf, holdsOf, stepsOfFirst } from './holds.ts';
import type { Hosts } from '../world/hosts.ts';
import type { Settings } from '../options.ts';
import { hasTwoPlacements } from '../world/schedules.ts';
import { bodyChange } from '../world/trial-run.ts';
import type { Case, Schedule, Subject, Trial } from '../trial.ts';

export interface Searcher {
  readonly roles: Roles;
  readonly hosts: Hosts;
  readonly settings: Settings;
}

/** A trial that seems to break the rule. Only a fresh run can tell. */
export interface Suspect {
  /** Its first request is the one that is held. */
  readonly trial: Trial;
  readonly isHarmful: boolean;
  /** The areas that differ, if no request reads them. */
  readonly unread?: string | undefined;
}

/** Grows while the search goes on, because its world may end at any time. */
export interface Progress {
  readonly suspects: Suspect[];
  /** The cases that are not done. */
  readonly left: Set<Case>;
  /** Whether some trial has had a verdict. */
  hasVerdict: boolean;
}

export type Asking<T> = Generator<Trial, T, Outcome>;

export const ALONE: Schedule = { type: 'order', order: { sides: [0] } };

/** A search repeats orders more often than the fresh run that confirms it, because its repeats are cheap. */
const SEARCH_REPEATS = 3;

export function progressOf({ cases }: Subject): Progress {
  return { suspects: [], left: new Set(cases), hasVerdict: false };
}

/**
 * A pair ends at its first harmful suspect, and that case is left in case the suspect is cleared. A case
 * whose state is not the expected one is left, too.
 */
export function* search(subject: Subject, searcher: Searcher, progress: Progress): Asking<void> {
  const seen = new Set<string>();
  for (const one of subject.cases) {
    const suspects =
      subject.usual === undefined
        ? yield* searchPair(one, subject, { seen, progress }, searcher)
        : yield* searchSingle(one, subject.usual, searcher);
    if (suspects === null) continue;
    progress.suspects.push(...suspects);
    if (subject.usual !== undefined) progress.hasVerdict = true;
    else if (suspects.some((suspect) => suspect.isHarmful)) return;
    progress.left.delete(one);
  }
}

/** Whether the first request has done what it did in the baseline run. */
export function isAsExpected({ expected }: Case, outcome: Outcome): boolean {
  const { status, result } = outcome.responses[0]!;
  const hasWritten = stepsOfFirst(outcome, 0).some(({ commits }) => commits.length > 0);
  return (
    (expected.status === '' ? result === 'succeeded' : status === expected.status) &&
    (hasWritten || !expected.writes)
  );
}

/** `seen` has the patterns of the earlier cases, and the holds that they have tried on one replica. */
function* searchPair(
  given: Case,
  { usesMemory, cleared = [] }: Subject,
  { seen, progress }: { readonly seen: Set<string>; readonly progress: Progress },
  searcher: Searcher,
): Asking<readonly Suspect[] | null> {
  const { roles, hosts, settings } = searcher;
  const [a, b] = given.requests;
  const trial = { case: given, isOnOne: usesMemory, repeat: 0 };
  const orders = [yield { ...trial, schedule: { type: 'order', order: A_THEN_B } }];
  if (!isAsExpected(given, orders[0]!)) return null;
  const isCopy = JSON.stringify(a) === JSON.stringify(b);
  orders.push(yield { ...trial, schedule: { type: 'order', order: B_THEN_A } });
  const acts = (outcome: Outcome, side: Side): boolean =>
    outcome.responses[side]!.result === 'succeeded' ||
    outcome.steps.some(({ owner, commits }) => owner === side && commits.length > 0);
  const isNew = (key: string): boolean => !seen.has(key) && Boolean(seen.add(key));
  if (!orders.some((outcome) => acts(outcome, 1)) || !isNew(patternOf(given, orders, settings))) return [];
  const suspects: Suspect[] = [];
  const hasTwo = hasTwoPlacements(given, hosts);
  for (const first of isCopy || !acts(orders[1]!, 1) ? ([0] as const) : SIDES) {
    const second = (1 - first) as Side;
    const others = [
      ...stepsOfFirst(orders[second]!, second),
      ...causedSteps(orders[first]!).filter(({ owner }) => owner === second),
    ];
    const isAnywhere =
      usesMemory || settings.comparesBody(given.requests[first]!) || (first === 0 && !given.expected.writes);
    const holds = holdsOf(stepsOfFirst(orders[first]!, first), others, roles, isAnywhere);
    const mayShareMemory = usesMemory || isAnywhere || (first === 0 && a!.route === b!.route);
    const tries = [
      ...holds.flatMap(({ hold, meetsData }) => (hasTwo && meetsData ? [{ hold, isOnOne: false }] : [])),
      ...holds.flatMap(({ hold, meetsData }) => {
        // A race in the memory of one replica hardly depends on the arguments, unless the data does, too.
        const isNeeded =
          (meetsData && !hasTwo) ||
          usesMemory ||
          ((meetsData || mayShareMemory) && isNew(JSON.stringify([given.requests[first]!.route, hold])));
        return isNeeded ? [{ hold, isOnOne: true }] : [];
      }),
      ...(first === 0 && (usesMemory || holds.length === 0) ? [{ hold: null, isOnOne: true }] : []),
    ];
    for (const { hold, isOnOne } of tries) {
      const together: Trial = {
        case: first === 0 ? given : swapped(given, orders[1]!),
        schedule: { type: 'overlap', first: 0, hold },
        isOnOne,
        repeat: 0,
      };
      if (cleared.includes(keyOfTrial(together, false))) continue;
      const asked = tryTogether(together, searcher);
      const race = yield* first === 0 ? asked : withSidesSwapped(asked, given);
      if (race === 'unsure') continue;
      progress.hasVerdict = true;
      if (race === null) continue;
      if (isHarmful(race)) return [...suspects, { trial: together, isHarmful: true }];
      if (suspects.length === 0)
        suspects.push({ trial: together, isHarmful: false, unread: race.unread?.join() });
    }
  }
  return suspects;
}

/**
 * Two cases race alike if the same arguments meet, their orders take the same steps, and the order matters in
 * both.
 */
function patternOf(
  { requests: [a, b] }: Case,
  orders: readonly Outcome[],
  { exceptsData }: Settings,
): string {
  const [ofA, ofB] = [[...fieldsOf(a!)], [...fieldsOf(b!)]];
  const meeting = ofA.map(([name, value]) => [
    name,
    ofB.filter(([, other]) => String(other) === String(value)).map(([other]) => other),
  ]);
  const runs = new Runs([], exceptsData);
  const [first, second] = orders
    .map((outcome) => runs.add(outcome))
    .map((run) => runs.viewOf(run).canonical(run.items));
  const steps = orders.map((outcome) => [
    outcome.responses.map((response) => response!.status),
    causedSteps(outcome).map(({ name, hasResult }) => [name, hasResult]),
    outcome.changes.map(({ area }) => area),
  ]);
  return JSON.stringify([a!.route, meeting, steps, first === second]);
}

/** A trial says nothing if its requests have not overlapped, or if both were turned away. */
function* tryTogether(trial: Trial, searcher: Searcher): Asking<Race | 'unsure' | null> {
  const outcome = yield trial;
  const race = yield* judgeTogether(trial, outcome, searcher, SEARCH_REPEATS);
  const hasOverlapped =
    outcome.hit !== null || (trial.schedule.type === 'overlap' && trial.schedule.hold === null);
  return (
    race ?? (hasOverlapped && outcome.responses.some((one) => one!.result !== 'refused') ? null : 'unsure')
  );
}

export function* judgeTogether(
  trial: Trial,
  outcome: Outcome,
  { roles, settings }: Searcher,
  repeats: number,
): Asking<Race | 'unsure' | null> {
  const { requests, hasJobs } = trial.case;
  const judging = judgeRace(outcome, {
    roles,
    isExcepted: settings.exceptsData,
    requests: requests.flatMap((request) => [
      textOf(request),
      ...[...fieldsOf(request).values()].map(String),
    ]),
    isIdempotent: asksAgain(requests[0]!, requests[1]!),
    isOverwrite: putsSameTarget(requests[0]!, requests[1]!),
    hasJobs,
    repeats,
  });
  let next = judging.next();
  while (next.done !== true) {
    const { order, repeat } = next.value;
    next = judging.next(
      yield { ...trial, repeat, schedule: order === null ? trial.schedule : { type: 'order', order } },
    );
  }
  return next.value;
}

/** @param outcome of B, then A */
function swapped(given: Case, outcome: Outcome): Case {
  const writes = stepsOfFirst(outcome, 1).some(({ commits }) => commits.length > 0);
  return {
    ...given,
    requests: given.requests.toReversed(),
    expected: { status: outcome.responses[1]!.status, writes },
  };
}

/** Asks for the trials of a swapped case as trials of the given one, so that the two share their orders. */
function* withSidesSwapped<T>(asking: Asking<T>, given: Case): Asking<T> {
  const other = <Owner>(owner: Owner): Owner => (typeof owner === 'number' ? ((1 - owner) as Owner) : owner);
  const scheduleOf = (schedule: Schedule): Schedule => {
    if (schedule.type === 'order')
      return { ...schedule, order: { ...schedule.order, sides: schedule.order.sides.map(other) } };
    return schedule.type === 'overlap' ? { ...schedule, first: other(schedule.first) } : schedule;
  };
  let next = asking.next();
  while (next.done !== true) {
    const outcome = yield { ...next.value, case: given, schedule: scheduleOf(next.value.schedule) };
    const responses = outcome.responses.toReversed();
    const changes = outcome.changes.map((change) => {
      const side = SIDES.find((one) => change.area === bodyChange(one, '').area);
      return side === undefined ? change : bodyChange(other(side), change.after as string);
    });
    next = asking.next({
      ...outcome,
      responses,
      changes,
      steps: outcome.steps.map((step) => ({ ...step, owner: other(step.owner) })),
    });
  }
  return next.value;
}

function* searchSingle(
  given: Case,
  usual: readonly string[],
  searcher: Searcher,
): Asking<readonly Suspect[] | null> {
  const trial = { case: given, isOnOne: true, repeat: 0 };
  const whole = yield { ...trial, schedule: ALONE };
  if (!isAsExpected(given, whole)) return null;
  const suspects: Suspect[] = [];
  for (const schedule of faultsOf(whole, searcher.roles)) {
    const found = judgeBroken(yield { ...trial, schedule }, whole, usual, searcher);
    const real: Schedule =
      schedule.type === 'fault' && schedule.fault === 'halt' ? { ...schedule, fault: 'crash' } : schedule;
    if (found !== null)
      suspects.push({
        trial: { ...trial, schedule: real },
        isHarmful: found.differs === 'read',
        unread: found.differs === 'unread' ? `without ${found.missing!.writes.join()}` : undefined,
      });
  }
  return suspects;
}

export function judgeBroken(
  broken: Outcome,
  whole: Outcome,
  usual: readonly string[],
  { roles, settings }: Searcher,
): HalfDone | null {
  return judgeHalfDone(broken, whole, { roles, usual, isExcepted: settings.exceptsData });
}

/** Gives each trial one key. Trials on restored data share the orders of both placements. */
export function keyOfTrial(
  { case: { start, requests }, schedule, isOnOne, repeat }: Trial,
  sharesOrders: boolean,
): string {
  return JSON.stringify([
    start,
    requests,
    schedule,
    repeat,
    sharesOrders && schedule.type === 'order' ? null : isOnOne,
  ]);
}
