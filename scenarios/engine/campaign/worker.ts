/** The entry of a worker thread. It records its reads before any other module can keep `node:fs`. */
import { recordReads } from '../../../sim/platform/real-reads.ts';

const reads = recordReads({ stampsPackages: true });
const { startCaching } = await import('../run/learning.ts');
// Sources have no hash that tells their version.
startCaching({ reads, mayStore: !import.meta.url.endsWith('.ts') });
await import('./worker-port.ts');
