/**
 * The *walk* is the set-up sequence of `atomicCalls()`: calls of the workload, made one after another. It
 * depends on nothing that a run has learnt, so every simulation reaches the same states with the same ids.
 */
import { shuffler } from 'd3-array';
import type { Json } from '../../../../core/observe-requests.ts';
import type { Step } from '../../../../properties/backends/atomic/steps.ts';
import { functionOf } from '../../../../properties/programs/services/calls.ts';
import { streamOf } from '../../../../sim/random/random.ts';
import { showProgress } from '../../../engine/run/phases.ts';
import type { PlannedOperation } from '../../../engine/author/scenario.ts';
import { longerLoad } from '../../production/longer-load.ts';
import type { HttpResponse } from '../../../programs/services/clients/http-calls.ts';
import type { TrialHarness, Script } from './harness.ts';
import { isBefore, type HttpRequest, type PlannedCall, type Position } from '../plan/trial.ts';
import { withValues } from '../../../programs/services/clients/references.ts';
import type { ScenarioPlan, Workload } from '../../../programs/types.ts';

/** A request of the walk, or a call that has sent none. */
export interface Walked {
  readonly position: Position;
  readonly planned: PlannedCall;
  readonly call: number;
  readonly http: HttpRequest | null;
  /** 0: it has no response, or it has passed the gate together with another request. */
  readonly status: number;
  readonly fromUs: number;
  readonly toUs: number;
  /** All steps until the system had settled again. */
  readonly steps: readonly Step[];
}

export interface Visitor {
  /**
   * Called before each request, when the system has settled.
   * @param next null before the first request of a call, which has not begun yet
   * @returns false to end the walk here
   */
  before(position: Position, next: HttpRequest | null): Script<boolean>;
  after?(walked: Walked): void;
}

const ROUNDS_LEAST = 5;
const CALLS_LEAST = 40;
const JOURNEYS = { requests: 80, roundsLeast: 2 };
/** A later pass skips up to so many calls of each function, so that even `unique()` gives other values. */
const SKIPPED_MAX = 7;
const SECOND_US = 1_000_000;
const START_US_MAX = 180_000_000;
const START_QUIET_US = 2_000_000;
const RESTART_US_MAX = 60_000_000;
const CALL_US_MAX = 30_000_000;
const RESPONSE_US_MAX = 10_000_000;
/** A client's request waits at the gate meanwhile, so this must stay below its time limit. */
const QUIET_US = 100_000;
const SETTLE_US_MAX = 1_500_000;

/**
 * In each round, one client calls each function. The first round of a long walk calls each twice, so that
 * there are two of each thing. Every other round goes backwards, so that each function also comes early. A
 * later pass through the list has another order of the functions, and so other states.
 */
export function planWalk(workload: Workload, plan: ScenarioPlan, pass: number): readonly PlannedCall[] {
  const byFunction = (operations: readonly PlannedOperation[]): Map<string, PlannedOperation[]> =>
    Map.groupBy(operations, ({ op }) => functionOf(op));
  const drawn = plan.clients.flatMap(({ operations }) => [...byFunction(operations).keys()]);
  const listed = workload.functions ?? [...new Set(drawn)];
  const random = streamOf(plan.world.seed, 'plan/walk');
  const shuffle = shuffler(() => random.below(1_000_000) / 1_000_000);
  const skipped = pass % (SKIPPED_MAX + 1);
  const { rounds, callsAtFirst } = lengthOfWalk(listed.length, workload.requestsPerRound);
  const each = Math.ceil(rounds / plan.clients.length) + 1 + skipped;
  const loads = plan.clients.map((_, client) =>
    byFunction(
      longerLoad(workload, plan, client, (operations) => {
        const found = byFunction(operations);
        return listed.every((name) => (found.get(name)?.length ?? 0) >= each);
      }),
    ),
  );
  return Array.from({ length: rounds }, (_, round) => {
    const client = round % loads.length;
    // The first round keeps the author's order, in which a function may need the ones before it.
    const names =
      pass > 0 && round > 0 ? shuffle([...listed]) : round % 2 === 0 ? listed : listed.toReversed();
    return names.flatMap((name) => {
      const next = loads[client]?.get(name)?.splice(skipped, round === 0 ? callsAtFirst : 1) ?? [];
      return next.map(({ op }) => ({ client, op }));
    });
  }).flat();
}

/** A journey makes its own things, so few rounds will do. Each seed of trials repeats the walk. */
function lengthOfWalk(functions: number, requestsPerRound = 0): { rounds: number; callsAtFirst: number } {
  const usual = Math.max(ROUNDS_LEAST, Math.ceil(CALLS_LEAST / Math.max(1, functions)));
  const enough = Math.max(JOURNEYS.roundsLeast, Math.ceil(JOURNEYS.requests / requestsPerRound));
  return enough < usual ? { rounds: enough, callsAtFirst: 1 } : { rounds: usual, callsAtFirst: 2 };
}

/** @param responses gets the result of each call, at its place in the whole walk */
export function* walk(
  harness: TrialHarness,
  calls: readonly PlannedCall[],
  visitor: Visitor,
  responses: Json[] = [],
): Script {
  yield* waitForStart(harness);
  for (const [i, { client, op, index: call = i, givesToken }] of calls.entries()) {
    if (givesToken === true) yield* awaitNextSecond(harness);
    if (!(yield* visitor.before({ call, request: 0 }, null))) return;
    showProgress(`call ${i + 1} of ${calls.length}`);
    if (!(yield* makeCall(harness, call, { client, op: withValues(op, responses) }, visitor))) return;
    responses[call] = (harness.lastCall.end?.value as Partial<HttpResponse> | null | undefined)?.data ?? null;
  }
}

export function* walkTo(harness: TrialHarness, calls: readonly PlannedCall[], end: Position): Script {
  yield* walk(harness, calls, {
    *before(position) {
      return isBefore(position, end);
    },
  });
}

/** A program may migrate its database before it listens, or fail and start again. */
export function* waitForStart(harness: TrialHarness): Script {
  const endUs = harness.nowUs + START_US_MAX;
  const programs = harness.hosts.services.flatMap(({ hosts }) => hosts);
  const state = (): string => programs.map((host) => harness.portsOf(host).length).join();
  yield* harness.until(() => harness.areClientsReady, START_US_MAX);
  for (let before = ''; before !== state() && harness.nowUs < endUs;) {
    before = state();
    yield* harness.settle({
      quietUs: START_QUIET_US,
      maxUs: 5 * START_QUIET_US,
      isWork: ({ commits }) => commits.length > 0,
    });
  }
  yield* rest(harness);
}

/**
 * A program may have died of the last request.
 * @param programs the hosts that have listened so far. It adds to them
 */
export function* waitForPrograms(harness: TrialHarness, programs: Set<number>): Script {
  const listens = (host: number): boolean => harness.portsOf(host).length > 0;
  for (const host of harness.hosts.services.flatMap(({ hosts }) => hosts).filter(listens)) programs.add(host);
  yield* harness.until(() => [...programs].every(listens), RESTART_US_MAX);
}

/** @returns false if the visitor has ended the walk. The gate then stays closed */
function* makeCall(
  harness: TrialHarness,
  index: number,
  planned: PlannedCall,
  visitor: Visitor,
): Script<boolean> {
  const { gate, steps } = harness;
  const host = harness.hosts.ofClient(planned.client);
  gate.close(host, index);
  const call = harness.call(planned.client, planned.op);
  let from = steps.answered.length;
  const isAtGate = (): Script<boolean> =>
    harness.until(() => call.end !== null || gate.waiting.length > 0, CALL_US_MAX);
  function* finish(request: number, sent: Pick<Walked, 'http' | 'status' | 'fromUs'>): Script {
    const toUs = harness.nowUs;
    yield* rest(harness, call.id);
    visitor.after?.({
      position: { call: index, request },
      planned,
      call: call.id,
      ...sent,
      toUs,
      steps: steps.answered.slice(from),
    });
    from = steps.answered.length;
  }
  yield* isAtGate();
  if (gate.waiting.length === 0)
    yield* finish(0, { http: null, status: call.end?.isOk === true ? 200 : 0, fromUs: call.fromUs });
  for (let request = 0; request < harness.leftOut.most('callRequests'); request += 1) {
    const [waiting] = gate.waiting;
    const http = waiting?.requests[0];
    if (waiting === undefined || http === undefined) break;
    if (request > 0 && !(yield* visitor.before({ call: index, request }, http))) return false;
    gate.waiting.shift();
    const fromUs = harness.nowUs;
    const seen = steps.answered.length;
    const response = (): Step | undefined =>
      steps.answered
        .slice(seen)
        .find(({ connection, sender }) => connection === waiting.connection && sender === host);
    gate.pass(waiting);
    yield* harness.until(() => response() !== undefined || call.end !== null, RESPONSE_US_MAX);
    const status = waiting.requests.length === 1 ? (response()?.status ?? 0) : 0;
    yield* finish(request, { http: { ...http, ...gate.forwarded }, status, fromUs });
    yield* isAtGate();
  }
  if (gate.waiting.length > 0) harness.leftOut.reached('callRequests', functionOf(planned.op));
  gate.open();
  for (const waiting of gate.waiting.splice(0)) gate.pass(waiting);
  return true;
}

/** Waits until the system has settled, and its data can be saved. */
export function* rest(harness: TrialHarness, call?: number): Script {
  const isWork = ({ commits, root }: Step): boolean =>
    commits.length > 0 || (root.kind === 'call' && root.id === call);
  yield* harness.settle({ quietUs: QUIET_US, maxUs: SETTLE_US_MAX, isWork });
  yield* waitUntilFree(harness, () => harness.data.obstacle(), SETTLE_US_MAX);
}

/** @returns the obstacle that has stayed; null: there is none */
export function* waitUntilFree(
  harness: TrialHarness,
  obstacleOf: () => string | null,
  maxUs: number,
): Script<string | null> {
  const endUs = harness.nowUs + maxUs;
  // The pauses grow, so that they cannot keep the rhythm of a poll.
  for (let pauseUs = 3_000; ; pauseUs += 1_300) {
    const obstacle = obstacleOf();
    if (obstacle === null || harness.nowUs >= endUs) return obstacle;
    yield* harness.sleep(pauseUs);
  }
}

/** Times in whole seconds must differ between trials, or they would seem to mean something. */
export function* awaitNextSecond(harness: TrialHarness): Script {
  yield* harness.sleep(SECOND_US - (Math.floor(harness.wallMs * 1_000) % SECOND_US));
}
