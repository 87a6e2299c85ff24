/** Requests outside the usual protocol. The plan of each says what the manual promises for it. */
import type { Envelope, Observation } from '../../core/observe.ts';
import { checkedCount } from '../checked-count.ts';
import { evidence, side } from '../finding.ts';
import type { Property } from '../property.ts';
import { hostNamer } from '../words.ts';
import { LogOrder } from '../log-order.ts';

interface Asked {
  readonly f: string;
  readonly request?: string;
  /** `null`: no response may end it as *ok*. */
  readonly error?: string | null;
  readonly by?: number;
}

/** Checks that wrong requests get their errors, and that queries of limits and raised tokens are exact. */
export const oddRequestsAnswered: Property = {
  id: 'odd-requests-answered',
  sentence: 'A malformed or invalid request is refused with the error that names its mistake.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'odd requests');
    const nameOf = hostNamer(context);
    const order = new LogOrder();
    const open = new Map<number, Asked>();
    /** The limit of keys from each entry on that has set it. */
    const keyLimits: { readonly index: number; readonly keys: number }[] = [];
    let mayBeRaised = false;
    let raisedBy = 0;

    function check(
      rule: string,
      what: string,
      [expected, observed]: readonly string[],
      o: Observation,
      e: Envelope,
    ): void {
      checked.count += 1;
      if (expected === undefined || observed === undefined || expected === observed) return;
      context.fail({
        rule,
        message: `${nameOf(e.node)} got ${observed} for ${what}, but had to get ${expected}.`,
        expected: side(expected, `The group promises that for ${what}.`),
        observed: side(observed, `${nameOf(e.node)} got that.`),
        evidence: [evidence(o, e, `got ${observed} for ${what}`)],
      });
    }

    return {
      on: {
        invoked({ id, op }) {
          const asked = op as Asked;
          if (asked.f === 'raiseTokens') mayBeRaised = true;
          if (asked.f === 'odd' || asked.f === 'limits') open.set(id, asked);
        },
        limitsSet: order.first(({ index, asked: { keys } }) => {
          if (keys !== undefined) keyLimits.push({ index, keys });
        }),
        // A token is the index of its grant, plus all that restores have added.
        lockGranted: order.first((o, e) => {
          const added = o.token - o.index;
          const isRight = mayBeRaised ? added >= raisedBy : added === 0;
          const expected = `${mayBeRaised ? 'at least ' : ''}token ${o.index + raisedBy}`;
          if (!isRight)
            check('wrong-token', `the grant at entry ${o.index}`, [expected, `token ${o.token}`], o, e);
          raisedBy = added;
        }),
        completed(o, e) {
          const asked = open.get(o.id);
          open.delete(o.id);
          if (asked === undefined || o.outcome !== 'ok') return;
          const { error = 'no error', keys } = (o.value ?? {}) as { error?: string; keys?: number };
          if (asked.f === 'odd')
            return check('wrong-error', `"${asked.request}"`, [asked.error ?? 'no response', error], o, e);
          const set = keyLimits.findLast(({ index }) => index <= o.place);
          if (set !== undefined)
            check('wrong-limit', 'the limit of keys', [String(set.keys), String(keys)], o, e);
        },
      },
    };
  },
};
