/** Sends the requests of a recording's dry run, in a simulation without faults and with a fixed seed. */
import type { Property } from '../../../properties/property.ts';
import { NOT_READY } from '../../../reports/result/idle-runs.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import { heartbeat } from '../../../sim/heartbeat.ts';
import { streamOf } from '../../../sim/random/random.ts';
import { scenario } from '../../programs/scenario.ts';
import type { Learner, Scenario, System, SeedResult } from '../../programs/types.ts';
import { learn } from '../../programs/schedule/learning.ts';
import { listening } from '../../programs/runtime/listening.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { StartWatch } from '../../programs/start/start-watch.ts';
import { NeverReached, PATIENCE_US } from '../../programs/start/unreached.ts';
import { failedStart, neverReady } from '../../programs/services/failed-start.ts';
import type { LiveResponse } from '../../programs/services/journeys/replay-step.ts';
import { bestVerdicts } from './once.ts';
import type { Script } from './script.ts';
import { DryRun, type Asking, type Failure, type Verdict } from './dry-run.ts';

const SEED = 1;
/** The run ends with its last request, so these two are only limits. */
const LENGTH_MS = 3_600_000;
const REQUESTS_MAX = 20_000;

const LOGGED_MAX = 200;

const RESTART_MS = 1_000;
/** A system that has given no response after so many crashes, or seconds, does not come up. */
const CRASHES_MAX = 12;
const START_SECONDS_MAX = 180;
/** A finding is ignored if it contains a given text, and every finding contains the empty one. */
const EVERY_FINDING = '';

interface Crash {
  readonly message: string;
  readonly details: readonly string[];
}

/** @param to as in `JourneyCall`. @param variables by their placeholders */
export function verdictsOf(
  learner: Learner,
  script: Script,
  variables: ReadonlyMap<string, string>,
  to: string,
): readonly Verdict[] {
  const { system } = learner;
  const tried = (own: Script, known: readonly Failure[]): readonly Verdict[] =>
    answered(
      new DryRun(own, variables, streamOf(SEED, 'recorded'), known).verdicts(),
      system,
      to,
      own === script && known.length === 0,
    );
  return learn(learner, {
    what: 'the journeys that work',
    inputs: () => [script.steps, [...variables], to],
    run: () => bestVerdicts(script, tried),
  });
}

/**
 * Each request depends on the responses so far. So the plan has empty calls, which the client fills.
 * @param isWhole false: the requests that need the database may be left out
 */
function answered<T>(asking: Asking<T>, system: System, to: string, isWhole: boolean): T {
  let next = asking.next();
  const client: System['client'] = (...args) => {
    const process = system.client!(...args);
    const invoke = process.invoke.bind(process);
    process.invoke = (id) => {
      if (next.done !== true) invoke(id, { f: 'dryRun', $dryRun: next.value, to }, 0);
    };
    return process;
  };
  const start = { crashes: [] as Crash[], seconds: 0, hasResponse: false };
  const isDead = (): boolean =>
    !start.hasResponse && (start.crashes.length >= CRASHES_MAX || start.seconds >= START_SECONDS_MAX);
  let logged: string | undefined;
  const counting = listening({
    printed: ({ text }, { node }) => {
      const host = system.hostNames?.[node];
      const line = text.split('\n').find((one) => /error|exception/i.test(one));
      if (host !== undefined && line !== undefined)
        logged ??= `${host} printed: ${line.trim().slice(0, LOGGED_MAX)}`;
    },
    exited: ({ code, message, error, details = error?.details ?? [] }, { node }) => {
      if (code !== 0)
        start.crashes.push({ message: `${system.hostNames?.[node]} failed: ${message}`, details });
    },
  });
  const watch = new StartWatch(system);
  const world = worldOf(
    { ...watch.system, client },
    REQUESTS_MAX,
    isWhole ? [counting, watch.property] : [counting],
  );
  let unreached: string | undefined;
  let isOver = false;
  const { unserved = 'the run has ended before', refusals = [] }: SeedResult = runSeed(world, SEED, {
    // A program that fails is started again. The seeds check that.
    plan: { ...world.plan(SEED), configuration: { restartMs: RESTART_MS }, ignore: [EVERY_FINDING] },
    withTimeline: false,
    onProgress: heartbeat,
    listener: {
      completed({ value }) {
        const result = (value as LiveResponse | string | null) ?? 'the client has ended';
        start.hasResponse ||= typeof result === 'object';
        if (next.done !== true)
          next = asking.next(
            typeof result === 'object' && logged !== undefined ? { ...result, logged } : result,
          );
        logged = undefined;
      },
    },
    eachSecond(run) {
      if (isOver) return;
      run();
      start.seconds += 1;
      if (next.done !== true && !isDead()) return;
      const nowUs = start.seconds * 1_000_000;
      unreached = isWhole ? watch.whyUnreached(nowUs) : undefined;
      isOver = unreached === undefined || nowUs >= PATIENCE_US;
    },
  });
  const crash = start.crashes.at(-1);
  if (!start.hasResponse && (crash !== undefined || unserved.startsWith(NOT_READY))) {
    // A program may catch a refusal, such as that of an addon, print it, and end.
    const refusal = refusals.find(({ met }) => met === 'printed');
    if (refusal !== undefined) throw new CannotRun(refusal.code, refusal.message, refusal.next);
    throw crash === undefined ? neverReady(unserved) : failedStart(crash.message, crash.details);
  }
  if (unreached !== undefined && refusals.every(({ met }) => met === 'start'))
    throw new NeverReached(unreached);
  while (next.done !== true) next = asking.next(unserved);
  return next.value;
}

function worldOf(system: System, calls: number, properties: readonly Property[] = []): Scenario {
  const operations = Array.from({ length: calls }, () => ({ waitUs: 0, op: { f: 'dryRun' } }));
  return scenario({
    name: 'recorded',
    process: system,
    clients: 1,
    durationMs: LENGTH_MS,
    network: { lossPpm: 0 },
    workload: { draw: () => ({ mode: 'closed', operations }) },
    properties,
  });
}
