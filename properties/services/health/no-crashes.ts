/** Finds crashes that a restart hides. Without a restart, `process-alive` reports them. */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import { evidence, side } from '../../finding.ts';
import type { Property } from '../../property.ts';
import { namesOf } from '../../words.ts';
import { exceptedBy, healthCheck, howToAllow, serviceOf, type Exceptions } from './check.ts';
import { neverUp } from './never-up.ts';
import { entryOf } from '../service-at.ts';

type Death = ObservationOf<'exited'> | ObservationOf<'workerDied'>;

/** Exceptions are services, errors (`Error: no route*`), or lines (`shop.ts:14`). */
export function noCrashes(options: Exceptions): Property {
  const isExcepted = exceptedBy(options);
  return {
    ...healthCheck,
    id: 'no-crashes',
    sentence: 'No program dies of an uncaught error, also if it is restarted.',
    watch(context) {
      const judge = (o: Death, e: Envelope): void => {
        if (o.error === undefined) return;
        const { name, message, place, details } = o.error;
        const [host, service] = [namesOf(context)(e.node), serviceOf(context, e.node)];
        const isRejection = o.how === 'unhandled-rejection';
        // The message of a rejection names its error.
        const error = isRejection ? message : `${name}: ${message}`;
        if (isExcepted(service, error, place)) return;
        const of = isRejection ? 'an unhandled rejection' : 'an uncaught error';
        context.fail({
          rule: o.how ?? 'threw',
          topic: service,
          ...entryOf(context, e.node),
          message: `${o.kind === 'workerDied' ? `A worker of ${host}` : host} died of ${of}: ${error}`,
          expected: side('no crash', 'A program handles its errors, or exits on purpose.'),
          observed: side('it died', 'Even if it is restarted, all work that it had begun is cut off.'),
          evidence: [evidence(o, e, `died of ${error}`)],
          details: [...details, ...howToAllow('crashes', place || service)],
        });
      };
      const starts = neverUp(context, isExcepted);
      return {
        on: {
          ...starts.on,
          exited(o, e) {
            starts.on.exited?.(o, e);
            if (o.restarts === true) judge(o, e);
          },
          workerDied: judge,
        },
        end: starts.end,
      };
    },
  };
}
