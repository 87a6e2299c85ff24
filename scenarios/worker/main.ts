/** The entry of a worker thread. It records its reads before any other module can keep `node:fs`. */
import { recordReads } from '../../sim/platform/real-reads.ts';

const reads = recordReads({ stampsPackages: true });
await import('../layers.ts');
(await import('../engine/project/own-modules.ts')).prepareLoading();
(await import('./port.ts')).answerRequests(reads);
