/**
 * Runs one seed again, from a repro or from its number, in a worker with the same time limits as in a
 * campaign.
 */
import { LOST_FOLDER } from '../../../properties/data/lost-folder.ts';
import { hostsOf, type RunHosts } from '../../../properties/run/hosts.ts';
import { hadStrictDisk } from '../../../reports/migrations/default-disk.ts';
import { hadAddons } from '../../../reports/result/counts/counters.ts';
import type { Repro } from '../../../reports/result/repro.ts';
import type { ReplayFacts } from '../../../reports/terminal/replay-answer.ts';
import type { WorldPlan } from '../../../sim/plan.ts';
import type { ScenarioPlan } from '../author/scenario.ts';
import { buildIdentity } from '../project/build-identity.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import { digestsOf, pinnedOf } from '../replay/repro-file.ts';
import { changedSecrets } from '../replay/repro-secrets.ts';
import type { Pinned } from '../replay/repro-fit.ts';
import type { TraceLine } from '../replay/trace-lines.ts';
import type { SeedResult } from '../run/run-contract.ts';
import { lifelessResult, resultUpTo } from './lost-run.ts';
import { orLost, unexpected } from './replies.ts';
import type { NearMissOutcome, Reply, Request } from './worker-messages.ts';
import { WorkerLost, type AcquireWorker, type RunWorker } from './worker-thread.ts';
import { findingIn } from '../../../reports/result/stored-finding.ts';

/** Factor for the time limit of a run that ended when each of its events was reported. */
const patience = 10;

export interface ReplayOptions extends Pick<
  ReplayRequest,
  'ref' | 'seed' | 'until' | 'history' | 'exports' | 'page' | 'print' | 'changes' | 'isWhole' | 'isAloud'
> {
  /** From a repro; null: draw the plan from the seed. */
  readonly repro: Repro | null;
  /** The repro was recorded with another seed, so only its plan belongs to this run. */
  readonly isOtherSeed?: boolean;
  /** The plan of the repro has changed since it was recorded. */
  readonly isEdited?: boolean;
  /** The run of the repro has just reached an event that never ends. It is not run into that event again. */
  readonly isEndless?: boolean;
  readonly watchdogMs: number;
  readonly dump?: (world: WorldPlan) => Pick<ReplayRequest, 'dump' | 'dumpData'>;
  /** Called with the events in order, if a trace is needed; `run` has the names of the hosts. */
  readonly onEvents?: (events: readonly TraceLine[], run: RunHosts) => void;
}

/**
 * The result of a replay, with what was requested. For a run that never ended, `page` covers the time before
 * the endless event, and is missing if that event is not known.
 */
export interface Replayed
  extends
    RunHosts,
    Pick<
      RanReply,
      'result' | 'history' | 'exports' | 'page' | 'whatIf' | 'notPrinted' | 'described' | 'suspected'
    > {
  readonly ended: boolean;
  /** The plan of the run, and the epoch in which seeds draw such plans; null if no worker reported it. */
  readonly drawn: { readonly plan: ScenarioPlan; readonly seedEpoch: number } | null;
}

/**
 * @throws InputError if the scenario can no longer be loaded; Error if the run failed outside the simulated
 *   world.
 */
export async function replayRun(options: ReplayOptions, acquire: AcquireWorker): Promise<Replayed> {
  const { ref, seed, repro, watchdogMs, onEvents } = options;
  let pinned: Pinned | null = repro === null ? null : pinnedOf(repro);
  let drawn: Replayed['drawn'] =
    repro === null || pinned === null ? null : { plan: pinned.plan, seedEpoch: repro.seedEpoch };
  if (options.isEndless === true && repro !== null) {
    const result = resultUpTo(findingIn(repro.violation), ref, seed, watchdogMs);
    return recordBefore(result, options, pinned, drawn, acquire);
  }
  // The verdict of a seed may come from a second run. Then that run is shown.
  const { secondPlan, nearMisses } = repro === null ? await secondRunOf(options, acquire) : {};
  const worker = acquire();
  try {
    if (drawn === null) {
      const planned = await worker.ask({ type: 'plan', ref, seed, isShown: true }, watchdogMs);
      if (planned.type !== 'planned') throw unexpected(planned);
      const plan = secondPlan ?? planned.plan;
      drawn = { plan, seedEpoch: planned.seedEpoch };
      if (secondPlan !== undefined || plan.trials !== undefined)
        pinned = { plan, decisions: [], resolutions: [] };
    }
    const { world } = drawn.plan;
    const request = { ...requestOf(options, pinned, drawn.plan), nearMisses };
    const reply = await worker.ask(request, watchdogMs, (part) => {
      if (part.type === 'traced') onEvents?.(part.events, world);
    });
    if (reply.type !== 'ran') throw unexpected(reply);
    // A command may replay many repros, and a new worker must load the programs and start their servers.
    worker.release();
    return replayedOf(reply, { ...hostsOf(world), drawn });
  } catch (error) {
    await worker.stop();
    if (!(error instanceof WorkerLost)) throw error;
    return lostRun(options, pinned, drawn, error, acquire);
  }
}

/** If a run of the seed never ends, the replay shows that one, and finds out where it hangs. */
async function secondRunOf(
  { ref, seed, watchdogMs }: ReplayOptions,
  acquire: AcquireWorker,
): Promise<{ readonly secondPlan?: ScenarioPlan | undefined; readonly nearMisses?: NearMissOutcome }> {
  const worker = acquire();
  let begun: ScenarioPlan | undefined;
  try {
    const reply = await worker.ask({ type: 'second-run', ref, seed }, watchdogMs, (part) => {
      if (part.type === 'second-run-begins') begun = part.plan;
    });
    if (reply.type !== 'second-run') throw unexpected(reply);
    worker.release();
    return { secondPlan: reply.nearMisses.secondRun?.plan, nearMisses: reply.nearMisses };
  } catch (error) {
    await worker.stop();
    if (error instanceof WorkerLost) return { secondPlan: begun };
    throw error;
  }
}

function replayedOf(reply: RanReply, known: RunHosts & Pick<Replayed, 'drawn'>): Replayed {
  const { result, history, exports, page, whatIf, notPrinted, described, suspected } = reply;
  return { ...known, result, ended: true, history, exports, page, whatIf, notPrinted, described, suspected };
}

/**
 * Requests a run that is known to end, with a larger time limit. Its trace was already reported. Null if its
 * worker is lost again.
 */
async function askPatiently(
  worker: RunWorker,
  request: ReplayRequest,
  watchdogMs: number,
): Promise<Reply | null> {
  try {
    const reply = await orLost(
      worker.ask({ ...request, trace: false, isAloud: false }, patience * watchdogMs),
    );
    return reply instanceof WorkerLost ? null : reply;
  } finally {
    await worker.stop();
  }
}

function requestOf(options: ReplayOptions, pinned: Pinned | null, plan: ScenarioPlan): ReplayRequest {
  const { ref, seed, until, dump, history, exports, page, print, changes, isWhole, onEvents } = options;
  const asked = { until, ...dump?.(plan.world), history, exports, page, print, changes, isWhole };
  const locate = endlessEvent(options) !== null;
  return {
    type: 'replay',
    ref,
    seed,
    pinned,
    trace: onEvents !== undefined,
    locate,
    isAloud: options.isAloud,
    listsAllFaults: options.repro?.shrunkFrom !== undefined,
    ...asked,
    explained: explainedIn(options),
  };
}

/** The lines of code in an explanation are only right while the code is the same. */
function explainedIn({ repro, ref, isOtherSeed, isEdited }: ReplayOptions): ReplayRequest['explained'] {
  if (repro?.explained === undefined || isOtherSeed === true || isEdited === true) return undefined;
  return repro.parts?.own === digestsOf(ref).parts?.own
    ? { ...repro.explained, hash: repro.hash }
    : undefined;
}

/** The event that never ended when the repro was made; null: its run ended, or had another seed. */
function endlessEvent({ repro, isOtherSeed, isEdited }: ReplayOptions): number | null {
  return repro?.hash === null && isOtherSeed !== true && isEdited !== true ? repro.event : null;
}

type ReplayRequest = Request & { type: 'replay' };
type RanReply = Reply & { type: 'ran' };

/** Finds the event at which a worker was lost, and what led to it. */
async function lostRun(
  options: ReplayOptions,
  pinned: Pinned | null,
  drawn: Replayed['drawn'],
  first: WorkerLost,
  acquire: AcquireWorker,
): Promise<Replayed> {
  const { ref, seed, watchdogMs } = options;
  const run = hostsOf(drawn?.plan.world ?? { servers: 0 });
  // The repro says that this event never ended before, so it need not be seen twice now.
  const isAsRecorded = first.event !== null && first.event.seq === endlessEvent(options);
  const again = isAsRecorded ? first : await locateEvent(acquire(), { ref, seed, pinned }, watchdogMs);
  if (again !== null && !(again instanceof WorkerLost)) {
    // Each event ended this time, so the machine was slow. The other requested data needs one more run.
    const reported =
      drawn === null
        ? null
        : await askPatiently(acquire(), requestOf(options, pinned, drawn.plan), watchdogMs);
    return reported?.type === 'ran'
      ? replayedOf(reported, { ...run, drawn })
      : { result: again, ended: true, ...run, drawn };
  }
  const lost = again?.event == null ? first : again;
  const result = lifelessResult(ref, seed, lost, watchdogMs, run);
  return recordBefore(result, options, pinned, drawn, acquire);
}

/** Adds the page of a run that never ended, if one is requested: it shows the time before the last event. */
async function recordBefore(
  result: SeedResult,
  { ref, seed, watchdogMs, page }: ReplayOptions,
  pinned: Pinned | null,
  drawn: Replayed['drawn'],
  acquire: AcquireWorker,
): Promise<Replayed> {
  const replayed = { result, ended: false, ...hostsOf(drawn?.plan.world ?? { servers: 0 }), drawn };
  const until = result.events - 1;
  if (page === undefined || until < 1) return replayed;
  const [finding = null] = result.findings;
  const asked = { ...page, whatIf: false, finding };
  const request = { type: 'replay', ref, seed, pinned, trace: false, until, page: asked } as const;
  const reply = await askPatiently(acquire(), request, watchdogMs);
  // If the worker was lost again, the machine is slow. The result is known, but the page is missing.
  if (reply === null) return replayed;
  if (reply.type !== 'ran') throw unexpected(reply);
  return { ...replayed, page: reply.page };
}

/** Runs the seed again and reports each event. Null if the run failed outside the simulated world. */
async function locateEvent(
  worker: RunWorker,
  what: Pick<ReplayRequest, 'ref' | 'seed' | 'pinned'>,
  watchdogMs: number,
): Promise<SeedResult | WorkerLost | null> {
  try {
    const request = { type: 'replay', ...what, trace: false, locate: true } as const;
    const reply = await orLost(worker.ask(request, watchdogMs));
    if (reply instanceof WorkerLost) return reply;
    return reply.type === 'ran' ? reply.result : null;
  } finally {
    await worker.stop();
  }
}

/** @param edit how the plan has changed since the repro was made, as the start of a sentence */
export function replayFacts(repro: Repro, ref: ScenarioRef, replayed: Replayed, edit?: string): ReplayFacts {
  const { result, ended } = replayed;
  const { commit, node, digest, parts, environment, files, hash, checkpoints, violation, event } = repro;
  const again = result.findings.find((f) => f.property === violation.property) ?? result.findings[0];
  return {
    recorded: {
      commit,
      node,
      digest,
      parts,
      environment,
      files,
      hash,
      checkpoints,
      property: violation.property,
      rule: violation.rule,
      event,
      edit,
    },
    replayed: {
      ...buildIdentity(),
      ...digestsOf(ref),
      files: result.files,
      hash: ended ? result.hash : null,
      checkpoints: result.checkpoints,
      events: result.events,
      hadAddons: hadAddons(result.counters),
      keepsLostFile:
        hadStrictDisk(repro) && (violation.property === LOST_FOLDER || result.hasKeptNewNames === true),
      hasOtherSecret: changedSecrets(repro).length > 0,
      violation: again === undefined ? null : { property: again.property, event: again.seq },
    },
  };
}
