/** A generation ends once: it trips or it breaks, and every participant that arrived is told the same. */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { evidence, side, type Evidence } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import { hostNamer } from '../words.ts';
import type { Property } from '../property.ts';
import { aboutBarrier, generationOf } from './barrier-words.ts';
import { LogOrder } from '../log-order.ts';
import { seen, type Seen } from '../seen.ts';
import { SessionClients } from '../sessions/session-clients.ts';

type Ending = ObservationOf<'barrierTripped'> | ObservationOf<'barrierBroken'>;

function outcomeOf({ kind }: Ending): 'tripped' | 'broken' {
  return kind === 'barrierTripped' ? 'tripped' : 'broken';
}

function endText({ kind, ...o }: Ending): string {
  return `${kind === 'barrierTripped' ? 'tripped' : 'broke'} ${generationOf(o)} at index ${o.index}`;
}

function endEvidence(end: Seen<Ending>): Evidence {
  return evidence(end.o, end, endText(end.o));
}

/** Checks that a generation of a barrier ends in one way only. */
export const barrierOneOutcome: Property = {
  id: 'barrier-one-outcome',
  sentence:
    'Each generation (round) of a barrier ends only once, and all participants that have arrived are told the same outcome.',
  family: 'barriers',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'generations');
    const order = new LogOrder();
    const clients = SessionClients.of(context);
    const nameOf = hostNamer(context);
    const endings = new Map<string, Seen<Ending>>();
    const end = (o: Ending, e: Envelope): void => {
      checked.count += 1;
      const key = `${o.creation} ${o.generation}`;
      const before = endings.get(key);
      const now = seen(o, e);
      if (before === undefined) {
        endings.set(key, now);
        return;
      }
      const [first, second] = [outcomeOf(before.o), outcomeOf(o)];
      const which = generationOf(o);
      context.fail({
        rule: 'ended-twice',
        message: `${nameOf(e.node)} ${endText(o)}, but it had been ${first} at index ${before.o.index}.`,
        about: aboutBarrier(o),
        expected: side(first, `Entry ${before.o.index} had ended ${which} that way.`, before.o.index),
        observed: side(
          first === second ? `${second} again` : second,
          `Entry ${o.index} ended it once more.`,
          o.index,
        ),
        evidence: [endEvidence(before), endEvidence(now)],
      });
    };
    return {
      on: {
        barrierTripped: order.first(end),
        barrierBroken: order.first(end),
        barrierAnswered: order.first((o, e) => {
          if (o.outcome === 'left') return;
          const ended = endings.get(`${o.creation} ${o.generation}`);
          // If a child without participants takes over the outcome of its parent, there is no observation of
          // its end.
          if (ended === undefined || outcomeOf(ended.o) === o.outcome) return;
          const which = generationOf(o);
          const was = outcomeOf(ended.o);
          const client = clients.nameOf(o.session);
          context.fail({
            rule: 'wrong-answer',
            message: `${nameOf(e.node)} told ${client} at index ${o.index} that ${which} was ${o.outcome}, but it was ${was}.`,
            about: { ...aboutBarrier(o), session: o.session, request: o.number },
            expected: side(was, `Entry ${ended.o.index} had ended ${which} that way.`, ended.o.index),
            observed: side(o.outcome, `Entry ${o.index} told ${client} so.`, o.index),
            evidence: [endEvidence(ended), evidence(o, e, `told ${client} that ${which} was ${o.outcome}`)],
          });
        }),
      },
    };
  },
};
