/**
 * Runs a replica like `stormglass serve`, but on a disk that loses data that was not durable, for the kill
 * test.
 *
 *     node replica-process.js cut-back|lying ID PEERS FOLDER OBSERVATIONS
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startReplica } from '../../core/host/index.ts';
import { ObservationFile } from '../../scenarios/engine/recording/observation-file.ts';
import { CutBackDisk } from './cut-back-disk.ts';

const [mode, id, peers, folder, observations] = process.argv.slice(2) as [
  'cut-back' | 'lying',
  string,
  string,
  string,
  string,
];
const boots = join(folder, 'boots.json');
if (mode === 'lying' && existsSync(boots)) {
  // A disk that loses the log also loses the marker that there was one, and what is known of the peers' logs.
  // With them the replicas would refuse to go on, and the test would prove nothing.
  const { boots: count } = JSON.parse(readFileSync(boots, 'utf8')) as { readonly boots: number };
  writeFileSync(boots, JSON.stringify({ boots: count }));
  rmSync(join(folder, 'known.json'), { force: true });
}
const record = new ObservationFile(observations);
const running = await startReplica({
  id: Number(id),
  peers: peers.split(','),
  folder,
  disk: (root, ended) => new CutBackDisk(root, ended, mode === 'lying'),
  onObservation: (observation, envelope) => record.add(observation, envelope),
  onEvent: () => {
    record.flush();
    printLeader();
  },
});
let text = '';
function printLeader(): void {
  const now = running.leader < 0 ? text : `term ${running.term}: replica ${running.leader} leads`;
  if (now !== text) process.stdout.write(`${now}\n`);
  text = now;
}
const { code, message } = await running.stopped;
process.stderr.write(`stopped: ${code}: ${message}\n`);
process.exitCode = 1;
await running.stop();
