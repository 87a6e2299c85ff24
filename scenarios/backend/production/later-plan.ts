/** Plans the clients' calls after the healing: tries of each function, and rounds that show leaks. */
import { group } from 'd3-array';
import type { Baseline } from '../../../properties/baseline.ts';
import type { Rotation } from '../../../properties/property.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { Calls, functionOf } from '../../../properties/services/health/calls.ts';
import { ROUNDS } from '../../../properties/services/health/growth.ts';
import { rotationsIn } from '../../../properties/services/health/rotations.ts';
import { TRIES_MAX } from '../../../properties/services/health/streaks.ts';
import type { AmendContext } from '../../engine/author/amend-plan.ts';
import { withWorld } from '../../engine/author/plan-parts.ts';
import type { PlannedOperation, ScenarioPlan, Workload } from '../../engine/author/scenario.ts';
import { usualWorkOf } from './usual-work.ts';
import { baselineRunOf } from './baseline-run.ts';
import { markedIfIdle } from './idle-baseline.ts';
import { longerLoad } from './longer-load.ts';
import { notesOf, replayNotes } from './notes-of-run.ts';

/** Rounds cost time, so only the seeds 1, 5, 9 … have them. */
const ROUNDS_EVERY = 4;
/** With long calls they cost as much as several seeds, so the seeds 5, 21, 37 … have them. */
const LONG_ROUNDS = { every: 16, first: 5 };
const ROUND_CALLS = ROUNDS.reduce((sum, calls) => sum + calls);
/** The run ends as soon as the calls are over, so this is only a limit: in multiples of `withinUs`. */
const LIMIT = 30;

export interface LaterOptions {
  readonly withinUs: number;
  readonly findsLeaks: boolean;
  readonly watchesReplicas: boolean;
  /** The parts of the baseline whose checks are on. */
  readonly learns: { readonly [K in keyof Baseline]-?: boolean };
}

export function withLaterCalls(
  plan: ScenarioPlan,
  context: AmendContext,
  options: LaterOptions,
): ScenarioPlan {
  const { workload } = context.scenario;
  const { phases, seed } = plan.world;
  if (workload === undefined || plan.clients.length === 0) return plan;
  const { withinUs, findsLeaks, watchesReplicas, learns } = options;
  const { working, rotations, learnt } = usualIn(context);
  const baseline: Baseline = Object.fromEntries(
    Object.entries(learnt).filter(([part]) => learns[part as keyof Baseline]),
  );
  const drawn = context.drawn(seed);
  const source = withWorld(drawn, { seed: plan.pickedFrom?.seed ?? seed });
  const { every, first } = workload.hasLongCalls === true ? LONG_ROUNDS : { every: ROUNDS_EVERY, first: 1 };
  const clients = plan.clients.map((client, i) => {
    const hasRounds = findsLeaks && i === 0 && seed % every === first;
    const used = plan.pickedFrom?.calls[i] ?? drawn.clients[i]?.operations.length ?? 0;
    const fresh = freshCalls(workload, source, i, used, TRIES_MAX + (hasRounds ? ROUND_CALLS : 0));
    const functions = [...fresh].map(([name, operations]) => ({
      name,
      works: working.has(name),
      operations,
    }));
    return {
      ...client,
      afterwards: { withinUs, functions, rotations: watchesReplicas ? rotations : [], hasRounds, baseline },
    };
  });
  const allUs = phases.allUs + LIMIT * withinUs;
  return markedIfIdle(withWorld({ ...plan, clients }, { phases: { ...phases, allUs } }), context);
}

/** Calls by function. Faults may use those that follow the plan's, so these are the last of a longer load. */
function freshCalls(
  workload: Workload,
  plan: ScenarioPlan,
  client: number,
  used: number,
  count: number,
): Map<string, PlannedOperation[]> {
  let found = new Map<string, PlannedOperation[]>();
  longerLoad(workload, plan, client, (operations) => {
    found = group(operations.slice(used), ({ op }) => functionOf(op));
    const names = workload.functions ?? [...found.keys()];
    return names.length > 0 && names.every((name) => (found.get(name)?.length ?? 0) >= 2 * count);
  });
  return new Map(
    [...found].map(([name, all]) => [name, all.slice(-count).map(({ waitUs, op }) => ({ waitUs, op }))]),
  );
}

interface Usual {
  /** The functions that work. */
  readonly working: ReadonlySet<string>;
  readonly rotations: readonly Rotation[];
  readonly learnt: Baseline;
}

const known = new WeakMap<RunRecord, Usual>();

function usualIn(context: AmendContext): Usual {
  const record = baselineRunOf(context);
  if (!known.has(record)) {
    const calls = new Calls(String);
    const notes = notesOf(record);
    replayNotes(notes, calls.on);
    const requests = notes.flatMap(({ note, host }) =>
      note.kind === 'requestTaken' ? { from: note.from, to: host } : [],
    );
    const { services = [] } = context.scenario.system;
    known.set(record, {
      working: new Set(calls.firstWorkedUs.keys()),
      rotations: rotationsIn(requests, services),
      learnt: usualWorkOf(record, services),
    });
  }
  return known.get(record)!;
}
