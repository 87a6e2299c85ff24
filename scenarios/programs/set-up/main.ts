/** Reads a `SetUpOrder` from the given file, and writes the `SetUpResult` to `PRIVATE_OUTPUT`. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { recordReads } from '../../../sim/platform/real-reads.ts';
import { optimizeLater, tuneEngine } from '../../engine/campaign/engine.ts';
import type { SetUpOrder, SetUpResult } from '../services/set-up.ts';

const [ordered] = process.argv.slice(2) as [string];
const order = deserialize(readFileSync(ordered)) as SetUpOrder;
// After Ctrl-C, its writer could not remove it.
rmSync(ordered);
const reads = recordReads({ cache: dirname(ordered) });
const { runJobs } = await import('./run-jobs.ts');
const { envFilesRead } = await import('../../../sim/platform/env-files.ts');
const { PRIVATE_OUTPUT } = await import('../services/set-up.ts');
// Jobs run only once, so little of their code is worth optimizing.
tuneEngine();
optimizeLater();
// Programs cannot run inside a promise.
setImmediate(() => {
  const outcome = runJobs(order);
  const result: SetUpResult = { ...outcome, reads: reads(), envFiles: envFilesRead.all };
  writeFileSync(PRIVATE_OUTPUT, serialize(result));
  process.exit(0);
});
