/**
 * No participant waits longer than needed: the log entry that completes the requirements of a generation also
 * trips it.
 */
import { evidence, side } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { BarrierStates, mayTrip } from './barrier-states.ts';
import { aboutBarrier, generationOf } from './barrier-words.ts';

/** Checks that a barrier trips as soon as enough participants have arrived. */
export const barrierNotLate: Property = {
  id: 'barrier-not-late',
  sentence:
    'A barrier releases its participants in the same log entry that fulfils its conditions. That entry may be the last arrival, a departure, or the release of a parent barrier.',
  family: 'barriers',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'changes of barriers');
    const states = new BarrierStates();
    const { order } = states;
    let changed = false;
    return {
      on: {
        ...states.following({
          changed() {
            changed = true;
          },
        }),
        // `applied` comes after all transitions of an entry.
        applied(o, e) {
          if (!changed || o.index !== order.top || !order.isFirst(o.index, e)) return;
          changed = false;
          checked.count += 1;
          for (const barrier of states.byCreation.values()) {
            if (barrier.broken || !mayTrip(barrier)) continue;
            const { name, generation, arrived, participants } = barrier;
            const what = { barrier: name, generation, index: o.index };
            const which = generationOf(what);
            const arrivals = `${arrived.size} of ${participants.size} arrivals`;
            context.fail({
              rule: 'did-not-trip',
              message: `Generation ${generation} of barrier ${name} had ${arrivals} after index ${o.index}, enough to trip, and did not.`,
              about: aboutBarrier(what),
              expected: side('tripped', `${arrivals} are enough for ${which}.`),
              observed: side('waits', `After entry ${o.index} it still waited.`, o.index),
              evidence: [evidence(o, e, `applied entry ${o.index}, after which ${which} still waited`)],
            });
          }
        },
      },
    };
  },
};
