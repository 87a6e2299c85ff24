/** Reads the counters of the messages of a program's Raft, and of the writes of `raftScenario()`. */
import { firstOfEach } from '../../../properties/map-entries.ts';
import { counted } from '../../words/figures.ts';
import type { Counters } from './counters.ts';

export const WITHIN_ONE_HOST = 'within one host';
/** The section that counts the runs in which `message()` has translated or hidden a message. */
export const TRANSLATED = 'raft-translated';
/** With fewer writes than this in the average run, the faults had hardly a log to damage. */
const WRITES_PER_RUN_MIN = 3;

/** Whether the runs are those of `raftScenario()`. */
export function isOfOwnRaft(counters: Counters = {}): boolean {
  return counters['raft-writes'] !== undefined;
}

/** Whether the runs are those of a Raft that is a program, with or without `raftScenario()`. */
export function isRaftOfProgram(counters: Counters = {}): boolean {
  return isOfOwnRaft(counters) || wasHeard('AppendEntries', counters);
}

/** Whether the scenario says that its messages do not show all, so that unchecked rules are expected. */
export function mayLackMessages(counters: Counters = {}): boolean {
  return counters['raft-writes']?.['without logs'] !== undefined;
}

/** One sample of each kind of message that was not understood, in runs whose logs could not be checked. */
export function gapsIn(counters: Counters = {}): readonly { missing: string; sample: string }[] {
  const all = Object.keys(counters['raft-gaps'] ?? {}).map(
    (key) => JSON.parse(key) as [string, string, string],
  );
  return firstOfEach(all, ([kind]) => kind).map(([, missing, sample]) => ({ missing, sample }));
}

/** Whether one replica has sent another a message of this type. */
export function wasHeard(type: string, counters: Counters = {}): boolean {
  return (counters['raft-messages']?.[type] ?? 0) > 0;
}

/** The number of messages between programs that could not be decoded. */
export function undecodedIn(counters: Counters = {}): number {
  return Object.values(counters['raft-undecoded'] ?? {}).reduce((sum, count) => sum + count, 0);
}

/** Null if enough was committed, or the runs are not those of `raftScenario()`. */
export function whyTooFewWrites(counters: Counters = {}): string | null {
  const { runs = 0, acknowledged = 0, committed: shown = Infinity } = counters['raft-writes'] ?? {};
  const committed = mayLackMessages(counters) ? Infinity : shown;
  if (Math.min(acknowledged, committed) >= WRITES_PER_RUN_MIN * runs) return null;
  const undecoded = undecodedIn(counters);
  const writes = `clients saw ${counted(acknowledged, 'write')} succeed`;
  const commits = counted(committed, 'committed entry', 'committed entries');
  if (acknowledged >= WRITES_PER_RUN_MIN * runs) {
    const gap =
      undecoded > 0
        ? `${counted(undecoded, 'message')} between the replicas could not be decoded`
        : `Stormglass recognised ${commits} in the leaders' messages`;
    return `the logs could not be checked in ${counted(runs, 'run')}: ${writes}, but ${gap}`;
  }
  const entries = committed === Infinity || undecoded > 0 ? '' : `, and leaders announced ${commits}`;
  return `almost nothing was committed in ${counted(runs, 'run')}: ${writes}${entries}`;
}

/** Why the messages gave a checker nothing to check, as the rest of a sentence. Undefined: they may have. */
export function whatMessagesLack(property: string, counters: Counters = {}): string | undefined {
  if (undecodedIn(counters) > 0) return 'the messages that could be decoded gave it nothing to check';
  if (property === 'vote-once') return 'no RequestVote of a real election was recognised';
  if (!wasHeard('AppendEntries', counters)) return 'no AppendEntries was recognised';
  return {
    'log-matching': 'no AppendEntries showed an entry with its term and the index before it',
    'state-machine-safety': 'no AppendEntries showed a commit index that covers a known entry',
    'leader-completeness': 'no leader was seen to add an entry after an earlier one had committed any',
  }[property];
}
