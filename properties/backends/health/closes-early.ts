/** Finds a replica that stops listening after SIGTERM, while its balancer still sends it requests. */
import { evidence, side, type Evidence } from '../../finding.ts';
import { entryOf } from '../../process-alive.ts';
import type { Handlers, WatchContext } from '../../property.ts';
import { hostNamer, seconds } from '../../words.ts';
import { howToAllow, serviceOf } from './check.ts';
import { FaultExcuses } from './fault-excuses.ts';

/** @param sigterms the last signal that each host got */
export function closesEarly(
  context: WatchContext,
  sigterms: ReadonlyMap<number, Evidence>,
  isExcepted: (service: string) => boolean,
): Handlers {
  const excuses = FaultExcuses.of(context);
  return {
    closedEarly(o, e) {
      const sigterm = sigterms.get(o.replica);
      const service = serviceOf(context, o.replica);
      if (sigterm === undefined || isExcepted(service)) return;
      if (excuses.hasHeldUp(sigterm.at, o.replica, [])) return context.count('excused', service);
      const [replica, balancer] = [o.replica, e.node].map(hostNamer(context));
      context.fail({
        rule: 'closes-early',
        topic: service,
        ...entryOf(context, o.replica),
        message: `${replica} ${sigterm.text} and stopped listening, while ${balancer} still sent it requests.`,
        expected: side('it serves on', `Requests arrive for ${seconds(o.lateUs)} after the signal.`),
        observed: side('it had closed', `${o.request} came ${seconds(e.at - sigterm.at)} after the signal.`),
        evidence: [sigterm, evidence(o, e, `could not pass ${o.request} to ${replica}`)],
        details: [
          `try: wait longer than ${seconds(o.lateUs)} after the signal, and only then close the server`,
          ...howToAllow('shutdown', service),
        ],
      });
    },
  };
}
