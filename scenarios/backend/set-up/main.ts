/** Takes two files: it reads a `SetUpOrder` from the first, and writes the `SetUpResult` to the second. */
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { recordReads } from '../../../sim/platform/real-reads.ts';
import type { SetUpOrder, SetUpResult } from '../services/set-up.ts';

const [ordered, file] = process.argv.slice(2) as [string, string];
const order = deserialize(readFileSync(ordered)) as SetUpOrder;
// After Ctrl-C, its writer could not remove it.
rmSync(ordered);
// Caches follow from other files, and `/proc` has the processor time for the watchdog.
const reads = recordReads(
  (path) => path.startsWith(dirname(file)) || /^\/proc\/|[\\/]\.cache[\\/]stormglass\b/.test(path),
);
const { runJobs } = await import('./run-jobs.ts');
// Programs cannot run inside a promise.
setImmediate(() => {
  const outcome = runJobs(order);
  const result: SetUpResult = 'problem' in outcome ? outcome : { reads: reads(), data: outcome.data };
  const draft = `${file}.${process.pid}`;
  writeFileSync(draft, serialize(result));
  renameSync(draft, file);
  process.exit(0);
});
