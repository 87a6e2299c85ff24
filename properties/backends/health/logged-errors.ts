/** Warns of an error that a service prints again and again, without a fault or long after the faults. */
import { CHECKED_SECTION } from '../../data/checked.ts';
import { side, type Violation } from '../../finding.ts';
import type { Property, WatchContext } from '../../property.ts';
import { reporter, type WarningRules } from './warning-rules.ts';
import { seconds } from '../../words.ts';
import { Calls } from '../../programs/services/calls.ts';
import { healthCheck, wholeSeconds } from './check.ts';
import { ErrorLog, type PrintedError } from '../../programs/services/error-log.ts';
import { isStarting, FaultExcuses } from './fault-excuses.ts';

const TIMES_LEAST = 5;

/** The texts of the rules name services, errors (`Error: no route*`) or lines. */
export function loggedErrors(rules: WarningRules, withinUs: number): Property {
  return {
    ...healthCheck,
    id: 'logged-errors',
    sentence: 'No service keeps printing the same error, either without any fault or long after the faults.',
    watch(context) {
      const calls = Calls.of(context);
      const excuses = FaultExcuses.of(context);
      const log = context.shared('errors', () => new ErrorLog(context.programs ?? { services: [] }));
      const suspect = reporter(context, 'logs', rules);
      /** The times at which errors were printed with at most short delays in force. */
      const mildUs = new Set<number>();
      const report = (errors: readonly PrintedError[], words: Words): void => {
        const { key, service, text, place, within } = errors[0]!;
        const names = [service, text, place, within].filter((name) => name !== '');
        suspect({ subject: key, names, violation: violationOf(context, errors, words) });
      };
      return {
        on: {
          errorPrinted(_, { at }) {
            const [firstWorkedUs] = calls.firstWorkedUs.values();
            if (!isStarting(at, firstWorkedUs) && excuses.isMildSince(at)) mildUs.add(at);
          },
        },
        end({ at: nowUs }) {
          context.count(CHECKED_SECTION, 'logged-errors runs');
          const { healedUs } = log;
          const goingOn = log.goingOn(nowUs);
          for (const all of log.kinds) {
            const mild = all.filter(({ at }) => mildUs.has(at));
            const late = all.filter(({ at }) => at > healedUs);
            const goesOn = goingOn.some(([first]) => first === all[0]);
            const lastsUs = (goesOn ? nowUs : all.at(-1)!.at) - healedUs;
            if (mild.length >= TIMES_LEAST) report(mild, withoutFault);
            else if (!log.isUsual(all[0]!) && late.length >= TIMES_LEAST && lastsUs >= withinUs)
              report(late, afterFaults(lastsUs));
          }
        },
      };
    },
  };
}

interface Words {
  readonly rule: string;
  readonly when: string;
  readonly why: string;
}

const withoutFault: Words = {
  rule: 'without-fault',
  when: 'without a fault',
  why: 'No host was down, no fault had broken a connection, and its requests did not fail.',
};

function afterFaults(lastsUs: number): Words {
  return {
    rule: 'goes-on',
    when: `in the ${wholeSeconds(lastsUs)} after the faults were over`,
    why: 'It does not print this error in a run without faults.',
  };
}

function violationOf(context: WatchContext, errors: readonly PrintedError[], words: Words): Violation {
  const first = errors[0]!;
  const last = errors.at(-1)!;
  const { service, text, place, within, node, at } = first;
  const lines = [place, within].filter((line) => line !== '');
  const from = lines.length === 0 ? '' : ` (${lines.join(', through ')})`;
  const host = context.hostNames?.[node] ?? service;
  return {
    rule: words.rule,
    ...(place !== '' && { place }),
    message: `${service} printed an error ${errors.length} times ${words.when}: ${text}${from}`,
    expected: side('no such error', words.why),
    observed: side(
      `${errors.length} errors`,
      `${host} began at ${seconds(at)}. The last came at ${seconds(last.at)}.`,
    ),
    evidence: [{ at, node, text: `printed ${text}`, observation: { kind: 'printed' } }],
  };
}
