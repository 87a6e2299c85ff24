/** Mistakes in passing over the waiters for a lock whose clients are silent. */
import { silenceRules } from '../../core/replica/silent-waiters.ts';
import type { PlantedBug } from './bug.ts';

/** If a machine with four candidates of an election fails, the survivor leads after four leases. */
export const deadCandidatesLead: PlantedBug = {
  id: 'dead-candidates-lead',
  mistake: 'A lock goes to a waiter that died long ago, as long as its session has not expired.',
  source: 'our own',
  breaks: ['dead-waiter-passed-over'],
  scenarios: ['waiters-die', 'lease-failover', 'deadlines-after-restarts'],
  parts: { options: { silenceRules: { ...silenceRules, passesOver: () => false } } },
};

/** The living waiters have sent their requests to the leader before. */
export const newLeaderPassesOverLiving: PlantedBug = {
  id: 'new-leader-passes-over-living',
  mistake: 'A new leader takes each waiter for dead that it has not yet heard from.',
  source: 'our own: only a leader gets the requests of clients',
  breaks: ['wait-not-early'],
  scenarios: ['lock-storm', 'lease-failover'],
  parts: {
    options: { silenceRules: { ...silenceRules, countsFromUs: (_leads, worksSinceUs) => worksSinceUs } },
  },
};

/** The requests of the living waiters were held up, or their clients went looking for another leader. */
export const outagePassesOverLiving: PlantedBug = {
  id: 'outage-passes-over-living',
  mistake: 'A leader that was frozen, or could not commit, counts that time as silence of the waiters.',
  source: 'our own: sessions once expired in the same way',
  breaks: ['wait-not-early'],
  scenarios: ['waiters-outlast-freezes'],
  parts: { options: { silenceRules: { ...silenceRules, countsFromUs: (leadsSinceUs) => leadsSinceUs } } },
};
