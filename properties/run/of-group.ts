/** Narrows a run with several Raft groups to one of them. Each group has its own terms and log indexes. */
import type { ObservedStep, RunRecord } from './run-record.ts';

/** What happens to a host or to its disk carries the group 0, but concerns all groups on that host. */
const ofHost: ReadonlySet<string> = new Set([
  'started',
  'crashed',
  'threw',
  'paused',
  'resumed',
  'filesLost',
  'damaged',
  'diskRefused',
  'fsyncStarted',
  'fsynced',
  'folderSynced',
  'journalReplayed',
  'journalFailed',
]);

/** The record without the observations of other groups. Its steps and messages stay, as groups share them. */
export function ofGroup(record: RunRecord, group: number): RunRecord {
  const concerns = ({ group: own, observation }: ObservedStep): boolean => {
    if (!ofHost.has(observation.kind)) return own === group;
    // Each group keeps its files in the folder that has its number.
    const folder = /^(\d+)\//.exec(String((observation as { file?: unknown }).file))?.[1];
    return folder === undefined || Number(folder) === group;
  };
  return { ...record, observations: record.observations.filter(concerns) };
}
