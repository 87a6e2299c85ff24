/** Finds a function of the clients that never works again after the faults are over. */
import { shownCall } from '../../../core/text/call-names.ts';
import { side, type Evidence } from '../../finding.ts';
import type { Property } from '../../property.ts';
import { hostNamer, seconds } from '../../words.ts';
import { Calls, type EndedCall } from '../../programs/services/calls.ts';
import { exceptedBy, healthCheck, howToAllow, checkedBy, wholeSeconds, type Exceptions } from './check.ts';
import { Streaks } from '../../programs/services/streaks.ts';
import { Hangs, topicOfSilence } from './hangs.ts';

const id = 'calls-recover';

/** @param withinUs how long the calls of a function may fail after the healing */
export function callsRecover(options: Exceptions, withinUs: number): Property {
  const isExcepted = exceptedBy(options);
  return {
    ...healthCheck,
    id,
    sentence: `Once the faults are over, each kind of call that has worked before works again within ${wholeSeconds(withinUs)}.`,
    settleMs: 0,
    watch(context) {
      const calls = Calls.of(context);
      const hostName = hostNamer(context);
      const streaks = new Streaks(withinUs);
      const hangs = new Hangs(context);
      const checked = checkedBy(context, id, 'calls after the faults, of a function that works');
      let healedUs = Infinity;
      let hasHadFaults = false;
      /** Functions that fail after this one are taken for victims of the same mistake. */
      let firstName: string | undefined;
      /** Null: it may never have worked. */
      const proofOfWork = (name: string): string | null => {
        const workedUs = calls.firstWorkedUs.get(name);
        if (workedUs !== undefined) return `It worked at ${seconds(workedUs)}.`;
        const isKnown = hasHadFaults && context.programs?.working.includes(name) === true;
        return isKnown ? 'It works in a run without faults.' : null;
      };
      const report = (streak: readonly EndedCall[], proof: string): void => {
        const first = streak[0]!;
        const last = streak.at(-1)!;
        const { name, client } = last;
        const tried = `${hostName(client)} tried it ${streak.length} times in ${wholeSeconds(last.toUs - first.fromUs)}`;
        const lastCall = `The last call ${last.trouble!.text}`.replace(/\.?$/, '.');
        const when = hasHadFaults ? 'After the faults were over' : 'Without any fault';
        const silence = hangs.silenceOf(last, streaks.silences);
        firstName ??= name;
        // Many programs keep a silent connection. That has its own rule, so it cannot hide other causes.
        const failure =
          silence === undefined
            ? {
                rule: 'never-works-again',
                message: `${shownCall(name)} never works again. ${when}, ${tried}. ${lastCall}`,
              }
            : {
                rule: 'after-silence',
                message: `${shownCall(name)} does not recover after a connection from ${hostName(silence.client)} to ${hostName(silence.server)} has gone silent. ${when}, ${tried}. ${lastCall}`,
              };
        context.fail({
          ...failure,
          topic: silence === undefined ? firstName : topicOfSilence(context, silence, firstName),
          expected: side('it works again', proof),
          observed: side(
            `${streak.length} failures in a row`,
            `The first of these calls began at ${seconds(first.fromUs)}.`,
          ),
          evidence: [first, last].map(failureOf),
          details: howToAllow('recovery', name),
        });
      };
      const check = (call: EndedCall): void => {
        if (call.fromUs < healedUs || isExcepted(call.name)) return;
        const streak = streaks.add(call);
        const proof = proofOfWork(call.name);
        if (call.result !== 'broken' || proof !== null) checked(1);
        if (streak !== null && proof !== null) report(streak, proof);
      };
      return {
        on: {
          ...streaks.on,
          ...hangs.on,
          faultStarted: () => (hasHadFaults = true),
          healed: ({ phase }, { at }) => {
            if (phase === 'all') healedUs = at;
          },
          completed(o, e) {
            if (calls.ended !== null) check(calls.ended);
            // This comes last, because `hangs` forgets the requests of the call.
            hangs.on.completed!(o, e);
          },
        },
        end: () => checked(0),
      };
    },
  };
}

function failureOf({ id: operation, name, client: node, toUs: at, trouble }: EndedCall): Evidence {
  return { at, node, text: `called ${shownCall(name)}, which ${trouble!.text}`, operation };
}
