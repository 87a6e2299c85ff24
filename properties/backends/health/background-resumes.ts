/** Warns of background work that is not as in the baseline run, long after the faults are over. */
import { side } from '../../finding.ts';
import { checkedCount } from '../../checked-count.ts';
import { firstOfEach } from '../../map-entries.ts';
import type { Property } from '../../property.ts';
import { reporter, type WarningMatch, type WarningRules } from './warning-rules.ts';
import { seconds } from '../../words.ts';
import { Activity, type Difference } from '../../programs/services/activity.ts';
import { healthCheck, wholeSeconds } from './check.ts';

/** Fewer new connections may replace idle ones. */
const RECONNECTS_LEAST = 10;

/** The texts of the rules name services, requests or lines. */
export function backgroundResumes(rules: WarningRules, withinUs: number): Property {
  return {
    ...healthCheck,
    id: 'background-resumes',
    sentence:
      'Once the faults are over, polling loops, subscriptions and timers continue as in a run without faults.',
    settleMs: 0,
    watch(context) {
      const checked = checkedCount(context, 'rests after the faults');
      const activity = context.shared('activity', () => new Activity(context.programs ?? { services: [] }));
      const suspect = reporter(context, 'background', rules);
      return {
        on: {
          restEnded({ restUs }, { at, node }) {
            if (restUs < withinUs) return;
            checked.count += 1;
            const all = activity.differences(at - restUs, at).filter(isTelling);
            // One mistake stops all that a loop does.
            for (const difference of firstOfEach(all, ({ work }) => work.service))
              suspect(foundOf(difference, restUs, { at, node }));
          },
        },
      };
    },
  };
}

function isTelling({ how, count }: Difference): boolean {
  return how !== 'reconnects' || count >= RECONNECTS_LEAST;
}

function foundOf(
  difference: Difference,
  restUs: number,
  now: { readonly at: number; readonly node: number },
): WarningMatch {
  const { work, how, last, isAfterSilence } = difference;
  const { service, peer, request, place } = work;
  const words = wordsOf(difference, wholeSeconds(restUs));
  const isSilent = how === 'stopped' && isAfterSilence;
  const silence = isSilent ? ` It has not noticed that a connection to ${peer} is dead.` : '';
  return {
    subject: `${service}: ${request || peer || place}`,
    names: [service, request, place].filter((name) => name !== ''),
    violation: {
      rule: isSilent ? 'after-silence' : how,
      ...(place !== '' && { place }),
      message: `${words.message}${silence}`,
      expected: side('it goes on as before', `Without faults, ${words.usual}.`),
      observed: side(
        words.seen,
        last === null ? 'It never began.' : `It last ${words.did} at ${seconds(last.at)}.`,
      ),
      evidence: [
        last === null
          ? { ...now, text: `saw that ${words.message}` }
          : { ...last, text: `${words.did} for the last time` },
      ],
    },
  };
}

interface Words {
  readonly message: string;
  readonly usual: string;
  readonly seen: string;
  readonly did: string;
}

function wordsOf({ work, how, count }: Difference, time: string): Words {
  const { kind, service, peer, request, place, periodUs } = work;
  const after = 'After the faults were over,';
  const line = place === '' ? '' : ` (${place})`;
  const often = periodUs === 0 ? 'all the time' : `at least every ${seconds(periodUs)}`;
  switch (kind) {
    case 'poll':
      return {
        message: `${service} has stopped polling ${peer}. ${after} it sent no ${request}${line} for ${time}.`,
        usual: `it sends ${request} ${often}, also while no client calls`,
        seen: 'it stopped',
        did: `sent ${request} to ${peer}`,
      };
    case 'timer':
      return {
        message: `A timer of ${service} has stopped. ${after} the loop that began at ${place} did not run for ${time}.`,
        usual: `that loop runs ${often}`,
        seen: 'it stopped',
        did: `ran the loop of ${place}`,
      };
    case 'subscription':
      return {
        message: `${service} has ${how === 'doubled' ? 'subscribed to' : 'lost its subscription to'} ${peer}${how === 'doubled' ? ' twice' : ''}. ${time} after the faults, it had ${request}${line} on ${connections(count)}, not on ${work.count}.`,
        usual: `it is subscribed on ${connections(work.count)}`,
        seen: connections(count),
        did: `sent ${request} to ${peer}`,
      };
    case 'connection':
      return {
        message: `${service} connects to ${peer} again and again. ${after} it opened ${count} connections in ${time}, although no client called.`,
        usual: 'it keeps its connections',
        seen: `${count} new connections`,
        did: `connected to ${peer}`,
      };
  }
}

function connections(count: number): string {
  return count === 1 ? '1 connection' : `${count} connections`;
}
