/** Notices a function `message` of `raftScenario()` that leaves rules of Raft without anything to check. */
import type { Counters } from './counts/counters.ts';
import { mayLackMessages, TRANSLATED, wasHeard, whatMessagesLack } from './counts/raft-messages.ts';
import { checkedIn, uncheckedIn, type CountedRuns } from './unchecked.ts';

export interface Mistranslation {
  readonly property: string;
  /** The rest of a sentence. */
  readonly lack: string;
}

/** The rules to which each run of a working Raft gives something to check, as far as `messagesShow` says. */
function promisedRules(counters: Counters): readonly string[] {
  if (!mayLackMessages(counters)) return ['election-safety', 'log-matching', 'state-machine-safety'];
  return counters['raft-writes']?.['with elections'] === undefined ? [] : ['election-safety'];
}

/** Empty unless the scenario's function has translated or hidden a message. */
export function mistranslationsIn(runs: CountedRuns): readonly Mistranslation[] {
  const { counters = {} } = runs;
  if (counters[TRANSLATED] === undefined) return [];
  const unchecked = uncheckedIn(runs)
    .filter(({ property }) => promisedRules(counters).includes(property))
    .map(({ property }) => ({
      property,
      lack: whatMessagesLack(property, counters) ?? 'no message showed a leader',
    }));
  return [...unchecked, ...(mayLackMessages(counters) ? [] : unheardMessages(runs, counters))];
}

/** These rules may have nothing to check, but not for lack of a message that the Raft must have sent. */
function unheardMessages(runs: CountedRuns, counters: Counters): readonly Mistranslation[] {
  // The first leader of a run may have founded the cluster alone. A later one has got votes.
  const elections = checkedIn(runs).find(({ property }) => property === 'election-safety')?.count ?? 0;
  const hasVotes = elections > (counters['raft-writes']?.['runs'] ?? 0);
  const needsVotes = hasVotes && counters['notes']?.['raft.voted'] === undefined;
  const needed = {
    'vote-once': needsVotes ? ['RequestVote', 'VoteReply'] : [],
    'followers-catch-up': wasHeard('AppendEntries', counters) ? ['AppendReply'] : [],
  };
  return Object.entries(needed).flatMap(([property, types]) => {
    const unheard = types.find((type) => !wasHeard(type, counters));
    return unheard === undefined ? [] : [{ property, lack: `no ${unheard} was recognised` }];
  });
}
