/** The step of shrinking that leaves out services. */
import { fewest } from '../../engine/shrink/fewest.ts';
import type { Search } from '../../engine/shrink/search.ts';
import { lackingOne, withoutServers } from '../../engine/shrink/smaller-plans.ts';
import type { Step } from '../../engine/shrink/step.ts';
import { isShown, type Shown } from '../../engine/shrink/try-run.ts';
import { hears } from '../../../properties/property.ts';

/**
 * Leaves out whole services and replicas. The programs know a fixed set of hosts, so the others keep their
 * numbers.
 */
export const fewerServices: Step = {
  name: 'fewer services',
  weight: 0.05,
  propose(search) {
    const { properties, system } = search.scenario;
    // The members of a Raft keep calling one that is left out, which would look like one more fault.
    if (properties.some((one) => hears(one, 'raft-messages'))) return;
    if (system.keepsAllHosts === true || search.turn.effort > 0) return;
    const { servers, absent = [] } = search.plan.world;
    const all = Array.from({ length: servers }, (_, host) => host);
    // If replicas are equal, the first one is kept.
    const present = all.filter((host) => !absent.includes(host)).reverse();
    fewest(present, (rest) => {
      if (rest.length === 0) return false;
      const missing = all.filter((host) => !rest.includes(host));
      const { run } = search.best;
      const plan = withoutServers(run.plan, missing);
      const tried = search.model.allows(run.plan, plan) ? search.run({ ...run, plan }) : null;
      if (tried === null || !isShown(tried) || !hasSameReason(search, tried)) return false;
      search.take(tried);
      return true;
    });
  },
};

/**
 * Without a service, a check may fail only because nobody did the work. Then it also fails where the
 * violation cannot occur: without one of the faults or operations that it needs, or with a seed with which
 * all goes well.
 */
function hasSameReason(search: Search, fewer: Shown): boolean {
  const { run } = search.best;
  for (const lacking of lackingOne(run.plan, search.best)) {
    const whole = search.run({ ...run, plan: lacking(run.plan) });
    if (whole === null) return false;
    if (isShown(whole) || whole.hasOther) continue;
    const same = search.run({ ...fewer.run, plan: lacking(fewer.run.plan) });
    return same !== null && !isShown(same) && !same.hasOther;
  }
  return false;
}
