/** Tests whether requests that hold one pooled connection and wait for a second can exhaust the pool. */
import { describeTwoSteps, nameOfPair } from '../../../../properties/backends/atomic/findings.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import {
  isCallbackOf,
  isOwn,
  isSameFunction,
  type Frame,
} from '../../../../properties/programs/requests/plumbing.ts';
import { WINNER, type Case, type Request, type Trial } from '../plan/trial.ts';
import { renewed } from '../requests/partners.ts';
import * as cases from '../search/cases.ts';
import type { Asking, Checked, TrialKind } from '../search/kind.ts';
import { secondConnectionIn } from '../survey/traits.ts';
import type { Call, TrialHarness, Script } from '../world/harness.ts';
import { afterLoss, type Bench, type Move } from '../world/moves.ts';
import { restart } from '../world/programs.ts';
import type { TrialRun } from '../world/trial-run.ts';
import { RANKS } from '../search/ranks.ts';

/** `holder` and `asker` are as in `Traits`, and `unique` as in `Operation`. */
interface PoolCase extends Case<Request> {
  readonly holder: string;
  readonly asker: string;
  readonly unique: readonly string[];
}

type PoolTrial = Trial<PoolCase, 'alone' | 'burst'>;

/** If requests get so many, their pool counts as one without a limit. */
const MANY_CONNECTIONS = 20;
const REFUSALS_MAX = 3;
/** A request that has not got its connection after so long waits for the pool. */
const WAIT_US = 300_000;
/** Below the usual time limits of pools, after which they give up. */
const STALL_US = 800_000;
const STALLS_MAX = 10;
/** A database ends a deadlock of rows within a second. */
const DEADLOCK_US = 1_000_000;

const nameOf = (route: string): string => nameOfPair(route, 'a full pool');

export const pools: TrialKind<PoolTrial> = {
  id: 'pools',
  hasFreshReferences: true,
  nameOf: (given) => nameOf(cases.requestOf(given, 0).route),

  list(survey) {
    const others = survey.operations
      .map(({ traits }) => traits?.otherConnection)
      .filter((found) => found !== undefined);
    const changing = others.filter((found) => found !== null).length;
    const takesTurns = changing > 1 && 2 * changing > others.length;
    return survey.operations.flatMap((operation) => {
      const { unique, traits } = operation;
      const steps = traits?.secondConnection ?? (takesTurns ? null : traits?.otherConnection);
      const sample = cases.anySampleOf(operation);
      if (steps == null || sample?.request.http === undefined) return [];
      const given = { ...cases.caseOf(sample, [], [operation], survey), ...steps, unique };
      const events = operation.events + 10 * operation.steps;
      return cases.listed(nameOf(operation.name), [given], {
        rank: RANKS.pools,
        events,
        trialsPerCase: 2,
        statements: steps.asker,
      });
    });
  },

  caseAfter({ given, steps, later }) {
    const needs = secondConnectionIn(steps);
    return needs !== undefined && later.some(({ name }) => name === needs.asker)
      ? { ...given, ...needs, unique: [] }
      : null;
  },

  *trialsOf(given) {
    return [{ kind: pools.id, case: given, schedule: 'burst', isOnOne: true, repeat: 0 }];
  },

  *check(trial, { checker }): Asking<PoolTrial, Checked<PoolTrial>> {
    const { pool } = yield { ...trial, isQuick: checker.isRestoring };
    if (pool === undefined) return 'undecided';
    return pool.isStarved ? { trial, isHarmful: true, data: [] } : 'passed';
  },

  moves({ case: given, schedule, isQuick }) {
    if (schedule === 'alone')
      return afterLoss([{ type: 'send', side: 0, request: cases.requestOf(given, 0) }], given);
    // The next trial needs a program that is not stuck.
    const unstick: Move = {
      type: 'script',
      *script({ pool }, { harness }) {
        if (pool?.isStarved === true)
          yield* restart(
            harness,
            harness.hosts.services
              .flatMap(({ hosts }) => hosts)
              .filter((host) => harness.hosts.isProgram(host)),
          );
      },
    };
    return [
      { type: 'script', script: (run, bench) => fillPool(run, bench, given) },
      { type: 'look' },
      ...(isQuick === true ? [unstick] : []),
    ];
  },

  *verdict(trial, outcome) {
    const { pool } = outcome;
    if (pool?.isStarved !== true) return cases.passedIfLoggedIn(outcome);
    const given = trial.case;
    const request = cases.requestOf(given, 0);
    const alone = yield { ...trial, schedule: 'alone', needsStacks: true };
    const own = alone.steps.filter(({ owner }) => owner !== WINNER);
    const holder = own.find(({ name }) => name === given.holder);
    const asker = own.find(
      ({ name, takenUs, connection }) =>
        name === given.asker && takenUs > (holder?.takenUs ?? 0) && connection !== holder?.connection,
    );
    const described = describeTwoSteps({
      rule: pools.id,
      name: nameOf(request.route),
      route: request.route,
      message: `${pool.size} requests ${request.route} at once ${given.loss === undefined ? '' : 'lose a race, '}hold all connections of a pool, and wait for another one. None of them can go on.`,
      cause: (_, second) =>
        `Fails when each connection is taken before a request asks for its second one${second}. Passes with fewer requests.`,
      requests: cases.shownAlone(request),
      steps:
        holder === undefined || asker === undefined
          ? []
          : [
              ['Each holds a connection', holder],
              ['Then each needs another', asker],
            ],
      isKnownBy: 'second',
      secondLine:
        asker &&
        lineThatLeaves(
          asker,
          own.filter(({ connection }) => connection === holder?.connection),
        ),
      pointsAtSecond: true,
      outcome: alone,
      runs: [],
      rows: [],
    });
    return { state: 'found', described, isHarmful: true };
  },

  variantOf: (schedule) => Number(schedule === 'alone'),
};

/**
 * The function that has the first connection is to blame, and not the one that it calls without it. It is the
 * innermost one that also sends a step on that connection, or is the callback of its transaction.
 */
function lineThatLeaves({ stack }: Step, held: readonly Step[]): string | undefined {
  const frames = held.flatMap((step) => step.stack.filter(isOwn));
  const hasConnection = (frame: Frame): boolean =>
    frames.every(({ line }) => line !== frame.line) &&
    frames.some((other) => isSameFunction(frame, other) || isCallbackOf(other, frame));
  return stack.filter(isOwn).find(hasConnection)?.line;
}

/**
 * Holds each request as soon as it has its connection, until one gets none. Then all go on. In a case with a
 * loss, all wait in their race, and the winner runs first.
 */
function* fillPool(run: TrialRun, { harness }: Bench, given: PoolCase): Script {
  const held = new Map<string, Call>();
  let latest: Call | undefined;
  const hasConnection = (): boolean => [...held.values()].some((call) => call === latest);
  harness.listener = {
    answered(step) {
      if (
        latest === undefined ||
        step.name !== (given.loss?.name ?? given.holder) ||
        !run.isWork(step) ||
        hasConnection()
      )
        return;
      held.set(step.connection, latest);
      harness.steering.delay(step.connection, true);
    },
  };
  const most = harness.leftOut.most('poolRequests');
  let isFull = false;
  for (let sent = 0; !isFull && sent < most && sent - held.size < REFUSALS_MAX; sent += 1) {
    const request = cases.requestOf(given, 0);
    const call = run.send(sent, sent === 0 ? request : renewed(request, given, sent));
    latest = call;
    const isOver = (): boolean => hasConnection() || call.end !== null;
    yield* run.settle(Math.max(WAIT_US, given.quickUs ?? 0), { isOver });
    isFull = !isOver();
  }
  harness.listener = {};
  if (!isFull && held.size === most) harness.leftOut.reached('poolRequests', pools.nameOf(given));
  if (given.loss !== undefined) {
    const winner = run.send(most, cases.requestOf(given, WINNER));
    yield* harness.until(() => winner.end !== null, STALL_US);
  }
  for (const connection of held.keys()) harness.steering.delay(connection, false);
  if (!isFull && held.size < MANY_CONNECTIONS) return;
  run.pool = {
    size: held.size,
    isStarved: isFull && held.size > 0 && (yield* isStarved(run, harness, held, given)),
  };
}

/**
 * A request that waits for a row of another one keeps its connection, too. But one must wait for the pool.
 */
function* isStarved(
  run: TrialRun,
  harness: TrialHarness,
  held: ReadonlyMap<string, Call>,
  given: PoolCase,
): Script<boolean> {
  const from = harness.steps.answered.length;
  const ownSteps = (): readonly Step[] =>
    harness.steps.answered.slice(from).filter((step) => run.isWork(step));
  const hasProgress = (): boolean =>
    [...held.values()].some(({ end }) => end !== null) ||
    ownSteps().some(({ name, connection }) => name === given.asker && !held.has(connection));
  const waitingForRows = (): number =>
    [...harness.steps.open.values()].filter(({ connection }) => held.has(connection)).length;
  const stallUs = Math.max(STALL_US, 2 * (given.quickUs ?? 0));
  for (let stalls = 0; stalls < STALLS_MAX; stalls += 1) {
    const seen = ownSteps().length;
    if (yield* harness.until(hasProgress, stallUs)) return false;
    if (waitingForRows() > 0 && (yield* harness.until(hasProgress, DEADLOCK_US))) return false;
    if (ownSteps().length === seen && !harness.hasOpenStep('outside')) return waitingForRows() < held.size;
  }
  return false;
}
