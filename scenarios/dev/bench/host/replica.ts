/**
 * Runs a replica as a process for the benchmark, like `stormglass serve`. It also reports
 * `ReplicaCounts` to its parent.
 */
import { FileDisk, startReplica } from '../../../../core/host/index.ts';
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

const [id, peers, folder, watchesPauses] = process.argv.slice(2) as [string, string, string, string];
const longestPause = watchesPauses === 'true' ? watchPauses() : (): number => 0;
let fsyncs = 0;
const running = await startReplica({
  id: Number(id),
  peers: peers.split(','),
  folder,
  disk: (root, ended) =>
    new FileDisk(root, (token, error) => {
      fsyncs += 1;
      ended(token, error);
    }),
});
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
// The benchmark has ended.
process.on('disconnect', () => void running.stop());
