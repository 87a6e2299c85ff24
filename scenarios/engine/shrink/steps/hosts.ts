/** The step that removes hosts. */
import { leastOf } from '../../author/plan-parts.ts';
import { withoutHost } from '../../replay/reduce.ts';
import type { Step } from '../step.ts';

/** Removes clients and servers, from the last one on, down to the fewest that the scenario allows. */
export const fewerHosts: Step = {
  name: 'fewer hosts',
  weight: 0.25,
  propose(search) {
    // Decisions about single messages name hosts by numbers that would change.
    if (search.best.run.decisions.length > 0) return;
    const { nodes, clients } = search.scenario;
    const { world } = search.plan;
    for (let host = world.servers + world.clients - 1; host >= 0; host -= 1) {
      const now = search.plan.world;
      const isClient = host >= now.servers;
      if (isClient ? now.clients <= Math.min(1, leastOf(clients)) : now.servers <= leastOf(nodes)) continue;
      const fewer = withoutHost(search.plan, host);
      if (fewer !== null) search.keeps(fewer, 0.2);
    }
  },
};
