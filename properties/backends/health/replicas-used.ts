/** Suspects a sender that never takes a replica back after the faults are over. */
import { side } from '../../finding.ts';
import { checkedCount } from '../../checked-count.ts';
import type { Property } from '../../property.ts';
import { reporter, type WarningRules } from './warning-rules.ts';
import { hostNamer } from '../../words.ts';
import { healthCheck, wholeSeconds } from './check.ts';
import { Rotations, type Spread } from '../../programs/services/rotations.ts';

const REQUESTS_LEAST = 20;

/** The texts of the rules name services with replicas. */
export function replicasUsed(rules: WarningRules, withinUs: number): Property {
  return {
    ...healthCheck,
    id: 'replicas-used',
    sentence:
      'Once the faults are over, a program that normally spreads its requests over several replicas uses all of them again.',
    settleMs: 0,
    watch(context) {
      const checked = checkedCount(context, 'senders that use replicas in turn');
      const rotations = new Rotations(context.programs ?? { services: [], rotations: [] });
      const hostName = hostNamer(context);
      const suspect = reporter(context, 'replicas', rules);
      const report = ({ sender: node, service, sinceUs, lastUs: at, requests, left }: Spread): void => {
        const names = [...left].map(hostName).join(', ');
        const sent = `sent ${requests} requests to ${service} in ${wholeSeconds(at - sinceUs)}, and none to ${names}`;
        const violation = {
          rule: 'left-out',
          message: `${hostName(node)} never uses ${names} again. After the faults were over, it ${sent}.`,
          expected: side('all replicas get requests', 'Without faults, it uses them in turn.'),
          observed: side(`${names} got none`, 'It may keep an old address, or take a replica for dead.'),
          evidence: [{ at, node, text: `had ${sent}` }],
        };
        suspect({ subject: service, names: [], violation });
      };
      return {
        on: rotations.on,
        end() {
          checked.count += rotations.count;
          for (const spread of rotations.uneven) {
            const isLong = spread.requests >= REQUESTS_LEAST && spread.lastUs - spread.sinceUs >= withinUs;
            if (isLong) report(spread);
          }
        },
      };
    },
  };
}
