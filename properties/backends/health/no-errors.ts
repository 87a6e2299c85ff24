/**
 * Finds a 5xx, a reset or a time-out that no fault explains. Only what reaches a client counts: between
 * services, a retry may put it right.
 */
import { shownCall } from '../../../core/text/call-names.ts';
import { side, type Violation } from '../../finding.ts';
import type { Property, WatchContext } from '../../property.ts';
import { hostNamer, seconds } from '../../words.ts';
import { RequestIndex } from '../../programs/services/request-index.ts';
import { Calls, type EndedCall, type Trouble } from '../../programs/services/calls.ts';
import { exceptedBy, healthCheck, howToAllow, checkedBy, type Exceptions } from './check.ts';
import { Symptoms } from './symptoms.ts';
import { isStarting, FaultExcuses } from './fault-excuses.ts';
import type { Symptom } from './symptoms.ts';

const id = 'no-errors';
/** One lost packet can exceed a shorter time limit. */
const LIMIT_LEAST_US = 2_000_000;
/** An error that comes sooner is not taken for the end of a time limit. */
const SOON_US = 1_000_000;

const kinds = {
  'server-error': 'an error of the server',
  reset: 'a reset',
  'time-out': 'a timeout',
  other: 'an error',
};

/** Exceptions are functions, routes (`POST /orders/*`) or statuses (`503`). */
export function noErrors(options: Exceptions): Property {
  const isExcepted = exceptedBy(options);
  return {
    ...healthCheck,
    id,
    sentence:
      'No call gets a 5xx status, a connection reset or a timeout, unless a fault other than a short delay explains it.',
    watch(context) {
      const calls = Calls.of(context);
      const excuses = FaultExcuses.of(context);
      const symptoms = new Symptoms(RequestIndex.of(context));
      const checked = checkedBy(
        context,
        id,
        'calls of a function that had worked before, with only short delays active',
      );
      const stubs =
        context.programs?.services.flatMap(({ kind, hosts }) => (kind === 'stub' ? hosts : [])) ?? [];
      /** When servers took requests. */
      const takenUs: number[] = [];
      /** Short delays add up, over the round trips of a call and of those that it queues behind. */
      const isByDelays = (call: EndedCall, { kind }: Trouble): boolean => {
        const { fromUs, toUs } = call.serverError ?? call;
        if (kind === 'time-out' && toUs - fromUs < LIMIT_LEAST_US) return true;
        const requests = takenUs.length - takenUs.findLastIndex((us) => us < fromUs);
        return toUs - fromUs >= SOON_US && 2 * excuses.delayUsSince(fromUs, 2 * requests) >= toUs - fromUs;
      };
      return {
        on: {
          requestTaken(taken, { at }) {
            takenUs.push(at);
            symptoms.taken(taken);
          },
          errorPrinted: (printed) => symptoms.printed(printed),
          requestAnswered({ status = 0 }, { node, at }) {
            if (status >= 500 && stubs.includes(node)) excuses.upset(at);
          },
          completed() {
            const call = calls.ended;
            if (call === null || isExcepted(call.name) || calls.overdue.has(call.id)) return;
            if (isStarting(call.fromUs, calls.firstWorkedUs.get(call.name))) return;
            const { serverError: answer } = call;
            const trouble =
              answer === null || call.trouble?.kind === 'server-error'
                ? call.trouble
                : calls.troubleOf(answer);
            const isMild = excuses.isMildSince(call.fromUs);
            if (isMild) checked(1);
            if (trouble === null || trouble.kind === 'other') return;
            if (answer !== null && isExcepted(answer.shape, String(answer.status))) return;
            if (!isMild || isByDelays(call, trouble)) return excuses.upset(call.toUs);
            context.fail(
              violationOf(context, call, trouble, excuses, answer === null ? {} : symptoms.of(answer)),
            );
          },
        },
        end: () => checked(0),
      };
    },
  };
}

function violationOf(
  context: WatchContext,
  call: EndedCall,
  { kind, text }: Trouble,
  excuses: FaultExcuses,
  { variant, hasNoStack }: Symptom,
): Violation {
  const { id: operation, name, client: node, toUs: at } = call;
  const faults = excuses.delayUsSince(call.fromUs, 1) > 0 ? 'only short delays were' : 'no fault was';
  const shortMessage = `${shownCall(name)} of ${hostNamer(context)(node)} ${text}`.replace(/\.?$/, '.');
  return {
    rule: kind,
    topic: name,
    message: `Although ${faults} in force, ${shortMessage}`,
    ...(variant !== undefined && { variant }),
    detail: { kind: 'failed-call', shortMessage, ...(hasNoStack && { hasNoStack }) },
    about: { operation },
    expected: side('it is served', 'No host was down, and no fault had broken a connection.'),
    observed: side(kinds[kind], `The call began at ${seconds(call.fromUs)}.`),
    evidence: [{ at, node, text: `called ${shownCall(name)}, which ${text}`, operation }],
    details: howToAllow('errors', name),
  };
}
