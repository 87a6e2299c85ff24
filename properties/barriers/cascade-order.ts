/** A barrier can have a parent. Participants of the child pass only after those of the parent. */
import { evidence, side } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import { hostNamer } from '../words.ts';
import type { Property } from '../property.ts';
import { BarrierStates } from './barrier-states.ts';
import { aboutBarrier, generationOf } from './barrier-words.ts';

/** Checks that a barrier trips after its parent. */
export const cascadeOrder: Property = {
  id: 'cascade-order',
  sentence:
    'A barrier that has a parent barrier releases a generation (round) only after the parent has released the same generation.',
  family: 'barriers',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'trips of child barriers');
    const states = new BarrierStates();
    const nameOf = hostNamer(context);
    return {
      on: states.following({
        beforeTripped(o, e) {
          const parent = states.of(o)?.parent;
          if (parent === undefined || parent === null) return;
          checked.count += 1;
          const outcome = parent.outcomes.get(o.generation);
          if (outcome === 'tripped') return;
          const which = generationOf(o);
          const its = `that of its parent ${parent.name} ${outcome === 'broken' ? 'was broken' : 'had not tripped'}`;
          const text = `tripped ${which} while its parent ${parent.name} was in generation ${parent.generation}`;
          context.fail({
            rule: outcome === 'broken' ? 'parent-broken' : 'before-parent',
            message: `${nameOf(e.node)} tripped ${which} at index ${o.index}, but ${its}.`,
            about: { ...aboutBarrier(o), parent: parent.name },
            expected: side(
              `${parent.name} first`,
              `A child trips only after the same generation of its parent.`,
            ),
            observed: side(`${o.barrier} tripped`, `Entry ${o.index} tripped it, but ${its}.`, o.index),
            evidence: [evidence(o, e, text)],
          });
        },
      }),
    };
  },
};
