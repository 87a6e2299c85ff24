/** The steps that remove faults, or make them simpler. */
import { calmerRounds } from '../../../../sim/rounds/round.ts';
import { faultsOf } from '../../author/plan-parts.ts';
import { fewest } from '../fewest.ts';
import { plainFaults, withArgs, withFaults } from '../smaller-plans.ts';
import type { Step } from '../step.ts';

export const noFaults: Step = {
  name: 'no faults',
  propose(search) {
    if (faultsOf(search.plan).length > 0) search.keeps(withFaults(search.plan, []), 0.2);
  },
};

export const fewerFaults: Step = {
  name: 'fewer faults',
  weight: 2,
  propose(search) {
    // Most faults that wait for an election never strike, and removing them one by one would take long.
    const struck = new Set(search.best.course.strikes.map(({ episode }) => episode));
    const all = faultsOf(search.plan);
    search.keepsSimpler(
      withFaults(
        search.plan,
        all.filter(({ id }) => struck.has(id)),
      ),
    );
    fewest(
      faultsOf(search.plan),
      (rest, share) => rest.length > 0 && search.keeps(withFaults(search.plan, rest), share),
      () => search.isTurnOver,
    );
  },
};

/**
 * Replaces a triggered fault, such as "crash the leader after its election", by the host and the time that it
 * hit. Otherwise it would hit something else in each smaller run.
 */
export const pinFaults: Step = {
  name: 'faults at fixed times',
  weight: 0.25,
  propose(search) {
    const { run, result } = search.best;
    // A planned fault comes before the other events of its instant, a triggered one after its trigger.
    for (const laterUs of [0, 1]) {
      const resolutions = result.resolutions.map((one) => ({ ...one, atUs: one.atUs + laterUs }));
      const plan = plainFaults(run.plan, resolutions, search.model);
      const isNew = JSON.stringify(plan.world) !== JSON.stringify(run.plan.world);
      if (!isNew || search.keepsExactly({ ...run, plan, resolutions: [] })) return;
    }
  },
};

/** With `inRounds()`, later rounds count their steps from a round. So it may have to stay, but do less. */
export const milderRounds: Step = {
  name: 'milder rounds',
  weight: 0.5,
  propose(search) {
    if (!search.scenario.faults.some(({ beginsAtSteps }) => beginsAtSteps)) return;
    for (const { id } of faultsOf(search.plan))
      for (const args of calmerRounds) search.keepsSimpler(withArgs(search.plan, id, args));
  },
};
