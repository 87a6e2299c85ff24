/** Finds calls that still hang long after the faults are over. */
import { shownCall } from '../../../core/text/call-names.ts';
import { side } from '../../finding.ts';
import { checkedCount } from '../../checked-count.ts';
import type { Property } from '../../property.ts';
import { hostNamer, seconds } from '../../words.ts';
import { Calls, type StartedCall } from '../../programs/services/calls.ts';
import { exceptedBy, healthCheck, howToAllow, wholeSeconds, type Exceptions } from './check.ts';
import { collectSilences, type Silence } from '../../programs/services/silences.ts';
import { Hangs } from './hangs.ts';

/** @param withinUs counted from the healing, or from the start of a later call */
export function callsEnd(options: Exceptions, withinUs: number): Property {
  const isExcepted = exceptedBy(options);
  return {
    ...healthCheck,
    id: 'calls-end',
    sentence: `Once the faults are over, every call ends within ${wholeSeconds(withinUs)}.`,
    settleMs: withinUs / 1_000,
    watch(context) {
      const checked = checkedCount(context, 'calls');
      const calls = Calls.of(context);
      const hostName = hostNamer(context);
      const hangs = new Hangs(context);
      const { overdue } = calls;
      let healedUs = Infinity;
      let hasHadFaults = false;
      const moved = new Set<number>();
      const silenced: Silence[] = [];
      /** A client stands for the users. Its own connection to an old address says nothing of the services. */
      const isLeftBehind = ({ client }: StartedCall): boolean => {
        const at = silenced.findIndex((one) => one.client === client && moved.has(one.server));
        return at >= 0 && silenced.splice(at, 1).length > 0;
      };
      const report = (call: StartedCall, at: number): void => {
        const { id, name, client: node, fromUs } = call;
        calls.hung.add(id);
        const since = hasHadFaults
          ? `the faults have been over for ${wholeSeconds(at - healedUs)}`
          : 'there was no fault';
        const waited = `${hostName(node)} has waited for ${wholeSeconds(at - fromUs)}, and ${since}.`;
        // A missing time limit is common. It has its own rule, so that it cannot hide a lost promise.
        const silent = hangs.silenceOf(call, silenced);
        const hang =
          silent === undefined
            ? {
                rule: 'never-ends',
                variant: hangs.variantOf(call),
                message: `A call of ${shownCall(name)} never ends. ${waited}`,
              }
            : {
                rule: 'no-time-limit',
                message: `A call of ${shownCall(name)} has no timeout. ${waited} A connection from ${hostName(silent.client)} to ${hostName(silent.server)} had gone silent.`,
              };
        context.fail({
          ...hang,
          topic: hangs.topicOf(call, silent, [...calls.open.values()]),
          about: { operation: id },
          expected: side('it ends', `A call gets a response, or fails with a timeout.`),
          observed: side('it hangs', `It began at ${seconds(fromUs)}.`),
          evidence: [
            { at: fromUs, node, text: `called ${shownCall(name)}`, operation: id },
            { at, node, text: `still waited for ${shownCall(name)}` },
          ],
          details: [
            'try: give each wait a timeout, also the wait for the body of a response',
            ...howToAllow('hangs', name),
          ],
        });
      };
      return {
        on: {
          invoked() {
            checked.count += 1;
          },
          faultStarted() {
            hasHadFaults = true;
          },
          addressChanged: (_, { node }) => moved.add(node),
          ...collectSilences(silenced),
          ...hangs.on,
          healed: ({ phase }, { at }) => {
            if (phase === 'all') healedUs = at;
          },
        },
        waits(nowUs) {
          const open = [...calls.open.values()].filter(
            ({ id, name }) => !overdue.has(id) && !isExcepted(name),
          );
          for (const call of open.filter(({ fromUs }) => nowUs >= Math.max(fromUs, healedUs) + withinUs)) {
            overdue.add(call.id);
            if (!isLeftBehind(call)) report(call, nowUs);
          }
          return open.length > 0;
        },
        // Without a healed phase, reports must say that nothing was checked.
        end: () => {},
      };
    },
  };
}
