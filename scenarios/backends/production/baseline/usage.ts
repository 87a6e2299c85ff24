/** For `run --changed`: which functions and tables the baseline run's calls use, to select fault tests. */
import assert from 'node:assert';
import { group } from 'd3-array';
import type { Cause } from '../../../../core/observe-requests.ts';
import { shownCall } from '../../../../core/text/call-names.ts';
import { causeWithId } from '../../../../core/text/causes.ts';
import { nameOfTable } from '../../../../core/text/shapes.ts';
import { requestsOf, type Request } from '../../../../properties/programs/requests/requests.ts';
import type { PlanContext } from '../../../programs/schedule/experiments.ts';
import { functionsOf } from '../../../programs/schedule/selection.ts';
import type { Mark, Only, Selectable, Usage, Watch } from '../../../programs/schedule/selection.ts';
import { beginWork, REST, START } from '../../changed/work.ts';
import { learnAgain } from '../../../programs/schedule/learning.ts';
import type { BaselineFacts } from './baseline-facts.ts';
import { baselineLesson, baselineOf } from './baseline-run.ts';
import { nameOfRecovery } from '../pair-counter.ts';
import { nameOfPair } from '../pairs.ts';
import type { Sweep } from '../sweep.ts';

/** Timers, jobs, and all else that no call leads to. */
const BACKGROUND = 'background work';

export function selectableSweep(sweepFor: (context: PlanContext) => Sweep): Selectable {
  return {
    usage,
    pairs(context, only) {
      const steps = selectedSteps(baselineOf(context), only);
      const { pairs, recoveries } = sweepFor(context);
      const ofRecoveries = [...group(recoveries, nameOfRecovery)].map(
        ([name, all]) => [name, all.some(({ first }) => steps.has(first.step.step))] as const,
      );
      return new Map([
        ...pairs.map((one) => [nameOfPair(one), steps.has(one.step.step)] as const),
        ...ofRecoveries,
      ]);
    },
    narrow(plan, _, context, only) {
      const steps = selectedSteps(baselineOf(context), only);
      const isHit = plan.world.episodes.some(
        ({ when }) => 'match' in when && steps.has(when.match.step ?? ''),
      );
      return isHit ? plan : null;
    },
  };
}

function selectedSteps({ steps, calls }: BaselineFacts, { actors }: Only): ReadonlySet<string> {
  const ids = new Set(calls.all.flatMap(({ id, name }) => (actors.includes(shownCall(name)) ? [id] : [])));
  return new Set(
    steps
      .filter((one) =>
        one.calls.length === 0 ? actors.includes(BACKGROUND) : one.calls.some((id) => ids.has(id)),
      )
      .map(({ step }) => step),
  );
}

function usage(context: PlanContext, watch: Watch): Usage {
  let requests: readonly Request[] | undefined;
  const lesson = baselineLesson(context, {
    onObservation({ kind }) {
      if (kind === 'completed') beginWork(REST);
    },
    onRecord(record) {
      requests = requestsOf(record);
    },
  });
  const facts = learnAgain(context.scenario, lesson, watch.around, ({ hasWorked }) => hasWorked);
  assert(requests !== undefined, 'the baseline run has been made');
  return usageIn(facts, requests, watch.marks);
}

/** Calls overlap, so a function belongs to the call that has led to its request. */
function usageIn(facts: BaselineFacts, requests: readonly Request[], marks: readonly Mark[]): Usage {
  const names = new Map(facts.calls.all.map(({ id, name }) => [id, shownCall(name)]));
  const actorOf = (root: Cause | undefined): string =>
    (root?.kind === 'call' ? names.get(root.id) : undefined) ?? BACKGROUND;
  const roots = new Map(requests.map(({ id, root }) => [id, root]));
  const marksBy = group(marks, ({ cause = '' }) => actorOf(roots.get(cause)));
  const requestsBy = group(requests, ({ root }) => actorOf(root));
  const actors = [...new Set([...names.values(), BACKGROUND])].map((name) => {
    const touched = (requestsBy.get(name) ?? []).flatMap((one) => one.facts.touches ?? []);
    const tables = [...new Set(touched.map((one) => nameOfTable(one.name)))];
    return { name, functions: functionsOf(marksBy.get(name) ?? []), tables };
  });
  const background = marksBy.get(BACKGROUND) ?? [];
  const isOfTimer = ({ cause = '' }: Mark): boolean => causeWithId(cause).kind === 'timer';
  // The first tick of a timer may come before the first response.
  const ticks = functionsOf(background.filter((mark) => mark.work === REST && isOfTimer(mark)));
  const atStart = background
    .filter(({ work }) => work === START)
    .flatMap((mark) => [...mark.functions].filter((id) => !isOfTimer(mark) || !ticks.has(id)));
  return { actors, atStart: new Set(atStart), ran: functionsOf(marks), hasWorked: facts.hasWorked };
}
