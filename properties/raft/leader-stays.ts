/** For scenarios whose faults never part a leader from a quorum (thesis 4.2.3 and 9.6). */
import { property } from '../fold.ts';

/** Checks that faults which leave the leader a quorum do not depose it. */
export const leaderStays = property('leader-stays', {
  sentence: 'A leader that has committed an entry does not step down while it can reach a majority.',
  family: 'raft',
  mayNeverRun: true,
  scope: 'boot',
  start: () => false,
  on: {
    // Rivals of the first election may depose a leader before it has reached the others.
    committed: (hasLed, { leading }) => hasLed || leading,
    steppedDown(hasLed, { term, reason }, fail) {
      if (!hasLed) return hasLed;
      return fail({
        rule: 'deposed',
        message: `The leader of term ${term} stepped down (${reason}), although it could reach a quorum.`,
        about: { term },
        expected: { answer: 'it leads on', reason: 'No fault has parted it from a quorum.' },
        observed: { answer: 'it stepped down', reason: `The reason was ${reason}.` },
      });
    },
  },
});
