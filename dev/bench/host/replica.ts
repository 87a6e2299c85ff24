/**
 * Runs a replica as a process for the benchmark, like `stormglass serve`. It also reports
 * `ReplicaCounts` to its parent.
 */
import { FileDisk, joinGroup, startReplica } from '../../../core/host/index.ts';
import type { HostOptions } from '../../../core/host/index.ts';
import { watchPauses } from './pauses.ts';

/** The answer to any message. */
export interface ReplicaCounts {
  readonly leader: number;
  /** Completed fsyncs of files since its start. */
  readonly fsyncs: number;
  readonly term: number;
  /** Since the last answer; 0 if the process does not watch its pauses. */
  readonly longestPauseMs: number;
  readonly peakMegabytes: number;
}

/** The argument of the process, as JSON. */
export interface ReplicaSettings {
  /** If it is not one of the founders, the replica joins them. */
  readonly address: string;
  readonly founders: readonly string[];
  readonly folder: string;
  readonly watchesPauses: boolean;
}

const { address, founders, folder, watchesPauses } = JSON.parse(process.argv[2]!) as ReplicaSettings;
const longestPause = watchesPauses ? watchPauses() : (): number => 0;
let fsyncs = 0;
const disk: NonNullable<HostOptions['disk']> = (root, ended) =>
  new FileDisk(root, (token, error) => {
    fsyncs += 1;
    ended(token, error);
  });
// The benchmark has ended, and nobody needs the folder any more.
process.on('disconnect', () => process.exit());
if (!process.connected) process.exit();
const running = await (founders.includes(address)
  ? startReplica({ id: founders.indexOf(address), peers: founders, folder, disk })
  : joinGroup({ address, join: founders, folder, disk }));
process.on('message', () => {
  const { leader, term } = running;
  const peakMegabytes = process.resourceUsage().maxRSS / 1_024;
  process.send!({
    leader,
    fsyncs,
    term,
    longestPauseMs: longestPause(),
    peakMegabytes,
  } satisfies ReplicaCounts);
});
