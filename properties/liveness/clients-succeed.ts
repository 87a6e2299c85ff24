/**
 * A client that always fails breaks no rule of safety, and `progress` looks only at the end of a run. This
 * property looks at every period without faults, for each client by itself.
 */
import { checkedCount } from '../checked-count.ts';
import type { Evidence } from '../finding.ts';
import type { Property } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';
import { Health } from './health.ts';
import { failureOf } from './operations-end.ts';

/** Checks that calls fail only during a fault, or soon after one. */
export const clientsSucceed: Property = {
  id: 'clients-succeed',
  sentence:
    'Each client succeeds again while it can reach a healthy group. A call may fail, or end with an unknown result, only during a fault of its client or of a server, or within progressBoundMs after one.',
  family: 'run',
  assumes: ['damage<=f'],
  needs: 'virtual-time',
  watch(context) {
    const checked = checkedCount(context, 'calls while no fault was under way');
    const health = new Health(context);
    const open = new Map<number, { readonly invocation: Evidence; readonly op: unknown }>();
    return {
      on: {
        ...health.on,
        invoked: ({ id, op }, { node, at }) =>
          open.set(id, { op, invocation: { at, node, text: `invoked operation ${id}`, operation: id } }),
        completed(o, { node, at }) {
          const { invocation, op } = open.get(o.id) ?? {};
          open.delete(o.id);
          const since = health.calmSince(node);
          if (invocation === undefined || (since >= 0 && at - since <= context.progressBoundUs)) return;
          checked.count += 1;
          if (o.outcome === 'ok') return;
          const failure = failureOf(hostNamer(context)(node), invocation, o, at);
          const calm = since < 0 ? 'No fault had' : `For ${seconds(at - since)}, no fault had`;
          const rule = since < 0 ? 'failed-without-faults' : 'failed-after-faults';
          context.fail({
            ...failure,
            rule,
            message: `${calm} hit the client or its group, but ${failure.message} It was a call of ${String((op as { readonly f?: unknown } | null)?.f)}.`,
          });
        },
      },
    };
  },
};
