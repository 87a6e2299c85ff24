/**
 * Runs a replica as a process for the benchmark, like `stormglass serve`. It also reports the number of
 * fsyncs and the leader to its parent.
 */
import { FileDisk, startReplica } from '../../../../core/host/index.ts';

/** The answer to any message. */
export interface ReplicaCounts {
  readonly leader: number;
  /** Completed fsyncs of files since its start. */
  readonly fsyncs: number;
}

const [id, peers, folder] = process.argv.slice(2) as [string, string, string];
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
process.on('message', () => process.send!({ leader: running.leader, fsyncs } satisfies ReplicaCounts));
// The benchmark has ended.
process.on('disconnect', () => void running.stop());
