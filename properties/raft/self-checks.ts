/**
 * Reports what the built-in replicas and clients find when they check themselves (core/invariants.ts). The
 * run goes on, because harm to a client, if it follows, is the better finding.
 */
import type { BrokenCheck, SelfCheckObservation } from '../../core/observe-traffic.ts';
import type { Envelope } from '../../core/observe.ts';
import { checkedCount } from '../checked-count.ts';
import { side, type Violation } from '../finding.ts';
import type { Property, Watch, WatchContext } from '../property.ts';
import { hostNamer } from '../words.ts';
import { reportedAtEnd } from './reported-at-end.ts';

const ofCore = {
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'virtual-time',
  hears: ['self-checks'],
} as const;

export const invariantsHold: Property = {
  id: 'invariants-hold',
  sentence: 'After each input, the state of each built-in replica and client keeps its own invariants.',
  ...ofCore,
  watch: (context) =>
    watch(context, 'stateChecked', 'states', {
      opening: (host, input) => `After ${input}, ${host} has broken an invariant`,
      step: 'broke the invariant',
    }),
};

export const recoveryRehearsed: Property = {
  id: 'recovery-rehearsed',
  sentence:
    'Whenever the files of a built-in replica change their shape, a recovery from a power cut at that moment would find all that was acknowledged, and nothing that was removed.',
  ...ofCore,
  watch: (context) =>
    watch(context, 'recoveryRehearsed', 'recoveries', {
      opening: (host, input) => `If ${host} lost power after ${input}, its recovery would break a promise`,
      step: 'had files from which it would not recover correctly',
    }),
};

interface Words {
  readonly opening: (host: string, input: string) => string;
  /** For the timeline, which names the input by itself. */
  readonly step: string;
}

function watch(
  context: WatchContext,
  kind: SelfCheckObservation['kind'],
  things: string,
  words: Words,
): Watch {
  const checked = checkedCount(context, things);
  const nameOf = hostNamer(context);
  const violationOf = (
    { invariant, values, input, sinceUs }: BrokenCheck,
    { at, node }: Envelope,
  ): Violation => ({
    rule: invariant.toLowerCase().replaceAll(/\W+/g, '-'),
    message: `${words.opening(nameOf(node), input)}: ${invariant}. The values are ${values}.`,
    about: { host: nameOf(node) },
    expected: side(invariant, 'The core states this in its code.'),
    observed: side(values, `${nameOf(node)} had these values.`),
    evidence: [
      // second-runs/first-breach.ts looks for the input between the two.
      ...(sinceUs === undefined ? [] : [{ at: sinceUs, node, text: 'still kept all invariants' }]),
      { at, node, text: words.step },
    ],
  });
  return reportedAtEnd(context, (fail) => ({
    [kind]({ breach }: SelfCheckObservation, e: Envelope) {
      checked.count += 1;
      if (breach !== null) fail(violationOf(breach, e));
    },
  }));
}
