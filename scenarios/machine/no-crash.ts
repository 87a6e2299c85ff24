/** A function may refuse its argument by throwing. An error that nobody has thrown on purpose is a bug. */
import { callWords } from '../../core/text/machine-words.ts';
import { atPlace } from '../../core/text/outcome-words.ts';
import { checkedCount } from '../../properties/checked-count.ts';
import type { Property } from '../../properties/property.ts';

export const machineNoCrash: Property = {
  id: 'machine-no-crash',
  sentence:
    'A command or a query throws only errors that its own code makes. It meets no TypeError, RangeError or ReferenceError of JavaScript, and stores and returns only what JSON can hold.',
  family: 'machine',
  assumes: ['damage<=f'],
  needs: 'virtual-time',
  watch(context) {
    const checked = checkedCount(context, 'calls');
    return {
      on: {
        invoked() {
          checked.count += 1;
        },
        functionCrashed(o, { at, node }) {
          const { place } = o;
          const what = `${callWords(o)} crashed${atPlace(place)} with ${o.error}`;
          context.fail({
            rule: o.name,
            message: `${what.replace(/\.?$/, '.')} To refuse such a call on purpose, throw an Error of your own.`,
            ...(place !== undefined && { place }),
            evidence: [
              { at, node, text: `ran ${callWords(o)}, which crashed`, observation: { kind: o.kind } },
            ],
          });
        },
      },
    };
  },
};
