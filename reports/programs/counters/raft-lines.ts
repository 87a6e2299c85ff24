/**
 * The lines of the summary about the messages of a program's Raft, and the rules that they let be checked.
 */
import { checkerGroups } from '../../result/checker-groups.ts';
import type { Counts } from '../../result/counts/counters.ts';
import {
  gapsIn,
  mayLackMessages,
  undecodedIn,
  whatMessagesLack,
  wasHeard,
  WITHIN_ONE_HOST,
} from '../../result/counts/raft-messages.ts';
import type { ScenarioTally } from '../../result/tally.ts';
import { checkedIn, uncheckedIn } from '../../result/unchecked.ts';
import { counted, exact } from '../../words/figures.ts';
import { oneLine } from '../../words/visible-text.ts';

type Lines = readonly (readonly [label: string, text: string])[];

const types = ['RequestVote', 'VoteReply', 'AppendEntries', 'AppendReply', 'InstallSnapshot'];
const REASONS_MAX = 3;
const GAPS_MAX = 6;
const GAP_MAX = 500;
const notesOfRules = checkerGroups.find(({ family }) => family === 'raft')!.lines;

/** @param counts by type */
export function raftMessageLines(counts: Counts, tally: ScenarioTally): Lines {
  const heard = types.filter((type) => wasHeard(type, tally.counters));
  if (heard.length === 0 && counts[WITHIN_ONE_HOST] !== undefined)
    return [
      [
        'warning',
        'all Raft messages stayed within one host, so the replicas seem to share a process. Stormglass cannot distinguish them there, or inject a fault between them. Start each replica on a host of its own',
      ],
    ];
  return [['messages', heard.map((type) => `${type} ${exact(counts[type]!)}`).join(', ')]];
}

export function groupLines({ runs = 0 }: Counts): Lines {
  return [
    [
      'warning',
      `in ${counted(runs, 'run')}, the replicas held separate elections at several paths, queries or namespaces. So there may be several Raft groups, and Stormglass checked each one alone`,
    ],
  ];
}

/** @param counts by reason */
export function undecodedLines(counts: Counts, { counters = {} }: ScenarioTally): Lines {
  const hasNotes = Object.keys(counters['notes'] ?? {}).some((name) => name.startsWith('raft.'));
  // A Raft that is checked by its notes alone may use any encoding.
  if (hasNotes && counters['raft-messages'] === undefined) return [];
  // The scenario expects it, and the lines of unchecked rules show a sample.
  if (mayLackMessages(counters)) return [];
  const reasons = Object.entries(counts)
    .sort(([, a], [, b]) => b - a)
    .slice(0, REASONS_MAX)
    .map(([reason, count]) => `${exact(count)} because ${oneLine(reason, 200)}`);
  const [sample = ''] = Object.keys(counters['raft-undecoded-sample'] ?? {});
  return [
    [
      'warning',
      `Stormglass could not decode ${counted(undecodedIn(counters), 'message')}, which the checkers of Raft therefore did not see: ${reasons.join('; ')}. ` +
        `Correct that, or give raftScenario() a function "message" that decodes them. One such message went ${oneLine(sample, 300)}`,
    ],
  ];
}

/**
 * Which rules of Raft were checked, and why the others were not. Empty unless messages were heard, or the
 * scenario expects none.
 */
export function raftRuleLines(tally: ScenarioTally): Lines {
  const { counters } = tally;
  if (!types.some((type) => wasHeard(type, counters)) && !mayLackMessages(counters)) return [];
  const checked = checkedIn(tally).filter(({ count }) => count > 0);
  const unchecked =
    tally.kinds.length > 0 ? [] : uncheckedIn(tally).filter(({ property }) => notesOfRules.has(property));
  const gaps = unchecked.length === 0 ? [] : gapsIn(counters).slice(0, GAPS_MAX);
  const isOutdated = mayLackMessages(counters) && unchecked.length === 0 && tally.kinds.length === 0;
  return [
    [
      'checked',
      checked.map(({ property, count, things }) => `${property} (${things}: ${exact(count)})`).join(', '),
    ],
    ...unchecked.map(
      ({ property }) => ['unchecked', `${property}: ${whatMessagesLack(property, counters)}`] as const,
    ),
    ...undecidedLivelockLines(counters?.['raft-livelocks']),
    ...gaps.map(
      ({ missing, sample }) => ['unknown', oneLine(`${missing}, as in this one ${sample}`, GAP_MAX)] as const,
    ),
    ...(isOutdated
      ? [['advice', 'the messages now show the logs, so delete messagesShow from the scenario'] as const]
      : []),
    ...(counters?.['raft-writes']?.['without crashes'] === undefined
      ? []
      : [['unchecked', 'crashes and power cuts, because the scenario has crashes: false'] as const]),
  ];
}

/** The followers and the elections about which a run has ended without an answer. */
function undecidedLivelockLines(counts: Counts = {}): Lines {
  return Object.entries(counts).map(([key, count]) => {
    const [property, why] = JSON.parse(key) as [string, string];
    return ['unchecked', `${property} in ${counted(count, 'case')}, because ${why}`];
  });
}
