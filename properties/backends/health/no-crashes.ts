/** Finds crashes that a restart hides. Without a restart, `process-alive` reports them. */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { evidence, side, type Violation } from '../../finding.ts';
import { checkedCount } from '../../checked-count.ts';
import { entryOf } from '../../process-alive.ts';
import type { Handlers, OwnHandler, Property, WatchContext } from '../../property.ts';
import { reporter, type WarningMatch, type WarningRules } from './warning-rules.ts';
import { hostNamer } from '../../words.ts';
import { exceptedBy, healthCheck, howToAllow, serviceOf, type Exceptions } from './check.ts';
import { FailedStarts, type FailedStart } from './failed-starts.ts';
import { neverUp } from './never-up.ts';

export type Death = ObservationOf<'exited'> | ObservationOf<'workerDied'>;

/** The trials of `atomicCalls()` find crashes by themselves, and take their exceptions from here. */
export interface CrashCheck extends Property {
  readonly exceptsCrash: (...names: readonly string[]) => boolean;
}

/**
 * Exceptions are services, errors (`Error: no route*`), or lines (`shop.ts:14`).
 * @param startRules for the warning of a server that dies before it listens; false: there is none
 */
export function noCrashes(options: Exceptions, startRules: WarningRules | false = {}): CrashCheck {
  const isExcepted = exceptedBy(options);
  return {
    ...healthCheck,
    id: 'no-crashes',
    sentence: 'No program dies of an uncaught error, even if it is restarted afterwards.',
    exceptsCrash: isExcepted,
    watch(context) {
      const checked = checkedCount(context, 'starts of programs');
      const exits = neverUp(context, isExcepted);
      const starts = new FailedStarts(context, {
        cameUp: (start) =>
          startRules !== false && reporter(context, 'starts', startRules)(cameUp(context, start)),
        neverUp: ({ violation, count }) =>
          context.fail({
            ...violation,
            observed: side(
              'it never came up',
              `It died before it listened${count === 1 ? '' : `, ${count} times in a row`}.`,
            ),
          }),
      });
      const check = (o: Death, e: Envelope): void => {
        if (o.error === undefined) return;
        const service = serviceOf(context, e.node);
        if (isExcepted(service, reasonOfDeath(o), o.error.place)) return;
        const violation = {
          ...describeCrash(o, e, hostNamer(context)(e.node), service),
          ...entryOf(context, e.node),
          details: [...o.error.details, ...howToAllow('crashes', o.error.place || service)],
        };
        if (o.kind === 'exited' && starts.isStarting(e.node)) starts.died(e.node, e.at, violation);
        else context.fail(violation);
      };
      const started = (): void => {
        checked.count += 1;
      };
      const died: Handlers = { exited: (o, e) => o.restarts === true && check(o, e), workerDied: check };
      return {
        on: inTurn(exits.on, died, starts.on, { started }),
        end(e) {
          exits.end(e);
          starts.end();
        },
      };
    },
  };
}

/** The error, or the call of `process.exit()`. */
export function reasonOfDeath(o: Death): string {
  if (o.error === undefined) return o.kind === 'exited' ? o.message : '';
  // The message of a rejection names its error.
  return o.how === 'unhandled-rejection' ? o.error.message : `${o.error.name}: ${o.error.message}`;
}

/** Describes a death by an uncaught error. */
export function describeCrash(o: Death, e: Envelope, host: string, service: string): Violation {
  const error = reasonOfDeath(o);
  const of = o.how === 'unhandled-rejection' ? 'an unhandled rejection' : 'an uncaught error';
  return {
    rule: o.how ?? 'threw',
    topic: service,
    message: `${o.kind === 'workerDied' ? `A worker of ${host}` : host} died of ${of}: ${error}`,
    expected: side('no crash', 'A program handles its errors, or exits on purpose.'),
    observed: side('it died', 'Even if it is restarted, all work that it had begun is cut off.'),
    evidence: [evidence(o, e, `died of ${error}`)],
  };
}

function cameUp(context: WatchContext, { node, violation, count }: FailedStart): WarningMatch {
  const times = count === 1 ? '' : ` ${count} times`;
  return {
    subject: serviceOf(context, node),
    names: [],
    violation: {
      ...violation,
      rule: 'failed-start',
      message: `${hostNamer(context)(node)} failed to start${times}, and came up after a restart. Before it listened, it ${violation.evidence![0]!.text}`,
      expected: side('it starts', 'A server may wait for its dependencies, or leave that to its supervisor.'),
      observed: side('it was restarted', 'It had taken no request.'),
      details: violation.details!.filter((line) => line.startsWith('at ')),
    },
  };
}

/** Each observation goes to all handlers of its kind, in this order. */
function inTurn(...all: readonly Handlers[]): Handlers {
  const kinds = new Set(all.flatMap((on) => Object.keys(on)));
  const handlerOf =
    (kind: string): OwnHandler =>
    (o, e) =>
      all.forEach((on) => on[kind]?.(o, e));
  return Object.fromEntries([...kinds].map((kind) => [kind, handlerOf(kind)]));
}
