/** The entry of a worker thread. It records its reads before any other module can keep `node:fs`. */
import { recordReads } from '../../../sim/platform/real-reads.ts';

const reads = recordReads({ stampsPackages: true });
const { startCachingRuns } = await import('../run/run-cache.ts');
// Sources have no hash that tells their version.
if (!import.meta.url.endsWith('.ts')) startCachingRuns(reads);
await import('./worker-port.ts');
