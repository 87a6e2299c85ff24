/** Runs the jobs of a set-up in a world without faults, with a fixed seed and clock. */
import { serialize } from 'node:v8';
import { gzipSync } from 'node:zlib';
import type { Finding } from '../../../properties/finding.ts';
import { CannotRun } from '../../../sim/cannot-run.ts';
import type { Refusal } from '../../../sim/programs/index.ts';
import { definitionOf } from '../../../sim/programs/servers/index.ts';
import { scenario } from '../scenario.ts';
import { EndlessError, orSayWhere } from '../runtime/endless.ts';
import { leavingRefusals, noVerdict } from '../runtime/refusals.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { causeFirst } from '../services/failed-start.ts';
import type { SetUpOrder, SetUpOutcome } from '../services/set-up.ts';
import { JobHosts } from './job-hosts.ts';
import type { SeedResult } from '../types.ts';

/** No campaign reaches it. With a seed of the runs, a job and a service would draw the same UUIDs. */
const SEED = 2_147_483_629;
/** The virtual time for all jobs. It lies just before the runs, so that no row is from their future. */
const LENGTH_MS = 600_000;
/** The processor time for one virtual second, in which a job may insert all its rows. */
const PATIENCE_MS = 300_000;
const MEND = 'Correct the job, or its entry in `setup`.';
const MEND_SERVER = `${MEND} Your other services do not run during the set-up. If it needs them to start, remove the job.`;

export function runJobs(order: SetUpOrder): SetUpOutcome {
  try {
    for (const { kind } of order.servers) definitionOf(kind)?.prepare?.();
    const { data, refusals, warnings } = orSayWhere(
      (eachSecond) => dataAfter(order, eachSecond),
      PATIENCE_MS,
    );
    const packed = [...data].map(([host, one]) => [host, gzipSync(serialize(one), { level: 1 })] as const);
    return { data: new Map(packed), refusals, warnings };
  } catch (error) {
    if (error instanceof EndlessError)
      return { problem: { code: 'BAD_SETUP', message: error.message, next: MEND } };
    if (!(error instanceof CannotRun)) throw error;
    return { problem: { code: error.code, message: error.message, next: error.next } };
  }
}

interface Done {
  readonly data: ReadonlyMap<string, unknown>;
  readonly refusals: readonly Refusal[];
  readonly warnings: readonly string[];
}

function dataAfter(order: SetUpOrder, guard: (run: () => void) => void): Done {
  const hosts = new JobHosts(order);
  const network = { lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 };
  const world = scenario({
    name: 'setup',
    process: hosts.system,
    durationMs: LENGTH_MS,
    network,
    properties: [],
  });
  const drawn = world.plan(SEED);
  const wallOffsetUs = drawn.world.clocks[0]!.wallOffsetUs - LENGTH_MS * 1_000;
  const clocks = drawn.world.clocks.map(() => ({ driftPpm: 0, wallOffsetUs }));
  let data: ReadonlyMap<string, unknown> | null = null;
  const eachSecond = (run: () => void): void => {
    if (data !== null) return;
    // The servers get one more second to see that the last connections are closed.
    const wasDone = hosts.job === undefined;
    guard(run);
    if (wasDone) data = hosts.save();
  };
  const plan = { ...drawn, world: { ...drawn.world, clocks } };
  const result: SeedResult = leavingRefusals(() =>
    runSeed(world, SEED, { plan, eachSecond, withTimeline: false }),
  );
  const {
    findings: [finding],
    refusals = [],
  } = result;
  if (finding !== undefined) throw refusals.length > 0 ? noVerdict(refusals, result) : failed(hosts, finding);
  if (data === null) throw unfinished(hosts);
  // For the runs, all that the jobs have met was at the start.
  return {
    data,
    refusals: refusals.map((one) => ({ ...one, met: 'start', hosts: undefined })),
    warnings: hosts.warnings(),
  };
}

function failed({ job }: JobHosts, { message, details = [] }: Finding): CannotRun {
  const where = `The set-up failed${job === undefined ? '' : ` in ${job.command}`}.`;
  return new CannotRun('BAD_SETUP', causeFirst(message, details, where), job?.ready ? MEND_SERVER : MEND);
}

function unfinished(hosts: JobHosts): CannotRun {
  const { command, ready } = hosts.job!;
  const what = `The set-up job ${command} has not ${ready ? 'listened' : 'ended'} after ${LENGTH_MS / 60_000} simulated minutes.`;
  const { facts, missesHost } = hosts.whyRunning();
  const next = missesHost
    ? 'Only the built-in servers run during the set-up. Give the job their addresses, in its `env`.'
    : 'A job must end by itself: close its connections, or call process.exit(0) after its work. For a server that migrates at its start, write ready: true.';
  return new CannotRun('BAD_SETUP', [what, ...facts].join('\n  '), ready ? MEND_SERVER : next);
}
