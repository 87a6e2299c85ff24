/** The passes that remove hosts. */
import { leastOf } from '../../author/plan-parts.ts';
import { withoutHost } from '../../replay/reduce.ts';
import { fewest } from '../fewest.ts';
import type { Search } from '../search.ts';
import { lackingOne, withoutServers } from '../smaller-plans.ts';
import { isShown, type Shown } from '../try-run.ts';

/** Removes clients and servers, from the last one on, down to the fewest that the scenario allows. */
export function fewerHosts(search: Search): void {
  const { nodes, clients } = search.scenario;
  const { world } = search.plan;
  for (let host = world.servers + world.clients - 1; host >= 0; host -= 1) {
    const now = search.plan.world;
    const isClient = host >= now.servers;
    if (isClient ? now.clients <= Math.min(1, leastOf(clients)) : now.servers <= leastOf(nodes)) continue;
    const fewer = withoutHost(search.plan, host);
    if (fewer !== null) search.keeps(fewer, 0.2);
  }
}

/**
 * Leaves out whole services and replicas. The programs know a fixed set of hosts, so the others keep their
 * numbers.
 */
export function fewerServices(search: Search): void {
  const { properties, system } = search.scenario;
  // The members of a Raft keep calling one that is left out, which would look like one more fault.
  if (properties.some(({ hearsMessages }) => hearsMessages === true)) return;
  if (system.keepsAllHosts === true) return;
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
}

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
