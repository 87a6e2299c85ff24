/** For scenarios whose faults never part a leader from a quorum (thesis 4.2.3 and 9.6). */
import { evidence, side } from '../finding.ts';
import type { Property } from '../property.ts';
import { timingsOf } from './timings.ts';

/** Checks that faults which leave the leader a quorum do not depose it. */
export const leaderStays: Property = {
  id: 'leader-stays',
  sentence: 'A leader that has committed an entry does not step down while it can reach a majority.',
  family: 'raft',
  assumes: [],
  needs: 'virtual-time',
  mayNeverRun: true,
  hears: ['core-messages'],
  watch(context) {
    const { electionMinUs, heartbeatUs } = timingsOf(context);
    /** The terms whose leaders have committed. Rivals of an election may depose a leader before that. */
    const led = new Set<number>();
    /** By term: since when no heartbeat has arrived, of those that were sent. */
    const unheardSince = new Map<number, number>();
    /** By term: when the network had last lost all heartbeats of an election timeout. */
    const partedAt = new Map<number, number>();
    return {
      on: {
        committed({ term, leading }) {
          if (leading) led.add(term);
        },
        roundSent({ term }, { at }) {
          const sinceUs = unheardSince.get(term) ?? at;
          unheardSince.set(term, sinceUs);
          // A follower's timeout began one heartbeat before the first lost one. The half allows for drift.
          if (at - sinceUs > electionMinUs - 1.5 * heartbeatUs) partedAt.set(term, at);
        },
        heartbeatArrived: ({ term }) => unheardSince.delete(term),
        // A request to sleep takes the place of a heartbeat, and shows only in its response.
        roundAnswered: ({ term }) => unheardSince.delete(term),
        steppedDown(o, e) {
          const { term, reason } = o;
          if (!led.has(term) || e.at - (partedAt.get(term) ?? -Infinity) < 2 * electionMinUs) return;
          context.fail({
            rule: 'deposed',
            message: `The leader of term ${term} stepped down (${reason}), although it could reach a quorum.`,
            about: { term },
            expected: side('it leads on', 'No fault has parted it from a quorum.'),
            observed: side('it stepped down', `The reason was ${reason}.`),
            evidence: [evidence(o, e, `stepped down in term ${term} (${reason})`)],
          });
        },
      },
    };
  },
};
