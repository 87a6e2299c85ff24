/** The steps of shrinking that only runs of programs have. `engine/shrink/` has the general ones. */
import { fewest } from '../../engine/shrink/fewest.ts';
import { likelyParts, partsOf, withoutStages, withParts, type Part } from '../../engine/shrink/stages.ts';
import type { Step } from '../../engine/shrink/step.ts';
import { isShown, type Shown } from '../../engine/shrink/try-run.ts';
import { fewerServices } from './fewer-services.ts';
import { laterFunctions, onlyLaterCalls, withLaterFunctions, withoutRounds } from './later-calls.ts';
import { callsOfTimeline } from './timeline-calls.ts';
import { withoutPauses } from './without-pauses.ts';

/** The general steps expect an ordinary plan, so the steps that write one have this weight. */
const FIRST = Infinity;

/**
 * A fault sweep runs in stages, each of which is a fault with the calls that it needs. Keeps the stages that
 * the violation needs, written as an ordinary plan.
 */
const fewerStages: Step = {
  name: 'fewer stages',
  weight: FIRST,
  propose(search) {
    const from = search.best;
    if (from.run.plan.stages === undefined || search.turn.number > 0) return;
    const keepsAsOrdinary = (shown: Shown): boolean =>
      search.takeIfNoLarger(
        search.run({ ...shown.run, plan: withoutStages(shown), resolutions: shown.result.resolutions }),
      );
    const keeps = (parts: readonly Part[]): boolean => {
      const tried = search.run({ ...from.run, plan: withParts(from.run.plan, parts), resolutions: [] });
      return tried !== null && isShown(tried) && keepsAsOrdinary(tried);
    };
    const all = partsOf(from);
    const likely = likelyParts(all, search.options.calls?.ids ?? []).find(keeps);
    if (likely === undefined) keepsAsOrdinary(from);
    fewest(likely ?? all, keeps);
  },
};

/** Removes calls that clients make after the healing. Their repetitions go first, as they take longest. */
const fewerLaterCalls: Step = {
  name: 'fewer calls after the healing',
  weight: 4,
  propose(search) {
    const names = laterFunctions(search.plan);
    if (names.length === 0 || search.turn.effort > 0) return;
    if (!search.keepsSimpler(withoutRounds(search.plan))) search.keeps(onlyLaterCalls(search.plan), 1);
    fewest(names, (rest, share) => search.keeps(withLaterFunctions(search.plan, rest), share));
  },
};

/** `converges()` pauses the faults and the load to compare the replicas. A smaller run needs no pause. */
const noPauses: Step = {
  name: 'no pauses',
  weight: FIRST,
  propose(search) {
    const { best } = search;
    if (best.course.pauses.length > 0)
      search.keepsExactly({ ...best.run, plan: withoutPauses(best), resolutions: [] });
  },
};

export const shrinkSteps: readonly Step[] = [
  noPauses,
  fewerStages,
  callsOfTimeline,
  fewerLaterCalls,
  fewerServices,
];
