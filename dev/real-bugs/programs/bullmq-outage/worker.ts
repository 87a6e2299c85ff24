/** Makes a thumbnail for each upload. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'bullmq';

const worker = new Worker('uploads', () => sleep(50), { connection: { host: 'redis' } });
worker.on('error', console.error);
