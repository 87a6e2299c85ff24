/** Finds calls that still hang long after the faults are over. */
import { side } from '../../finding.ts';
import type { Property } from '../../property.ts';
import { namesOf, seconds } from '../../words.ts';
import { Calls, type Call } from './calls.ts';
import { exceptedBy, healthCheck, howToAllow, wholeSeconds, type Exceptions } from './check.ts';

/** @param withinUs counted from the healing, or from the start of a later call */
export function callsEnd(options: Exceptions, withinUs: number): Property {
  const isExcepted = exceptedBy(options);
  return {
    ...healthCheck,
    id: 'calls-end',
    sentence: `Once the faults are over, every call ends within ${wholeSeconds(withinUs)}.`,
    settleMs: withinUs / 1_000,
    watch(context) {
      const calls = Calls.of(context);
      const nameOf = namesOf(context);
      const reported = new Set<number>();
      let healedUs = Infinity;
      let hasHadFaults = false;
      const report = ({ id, name, client: node, fromUs }: Call, at: number): void => {
        const since = hasHadFaults
          ? `the faults have been over for ${wholeSeconds(at - healedUs)}`
          : 'there was no fault';
        reported.add(id);
        context.fail({
          rule: 'never-ends',
          message: `A call of ${name}() never ends. ${nameOf(node)} has waited for ${wholeSeconds(at - fromUs)}, and ${since}.`,
          about: { operation: id },
          expected: side('it ends', `A call gets an answer, or fails by a time limit.`),
          observed: side('it hangs', `It began at ${seconds(fromUs)}.`),
          evidence: [
            { at: fromUs, node, text: `called ${name}()`, operation: id },
            { at, node, text: `still waited for ${name}()` },
          ],
          details: [
            'try: give each wait a time limit, also that for the body of an answer',
            ...howToAllow('hangs', name),
          ],
        });
      };
      return {
        on: {
          faultStarted: () => (hasHadFaults = true),
          healed: ({ phase }, { at }) => {
            if (phase === 'all') healedUs = at;
          },
        },
        waits(nowUs) {
          const open = [...calls.open.values()].filter(
            ({ id, name }) => !reported.has(id) && !isExcepted(name),
          );
          for (const call of open)
            if (nowUs >= Math.max(call.fromUs, healedUs) + withinUs) report(call, nowUs);
          return open.length > 0;
        },
        // Without a healed phase, reports must say that nothing was checked.
        end: () => {},
      };
    },
  };
}
