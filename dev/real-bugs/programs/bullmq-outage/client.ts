import { Queue } from 'bullmq';
import { eventually } from '../common/eventually.ts';

const uploads = new Queue('uploads', { connection: { host: 'redis' } }).on('error', console.error);

export async function upload(): Promise<void> {
  await uploads.add('thumbnail', {});
}

export async function uploadsAreProcessed(): Promise<void> {
  await upload();
  await eventually(async () => (await uploads.getWaitingCount()) === 0, 'jobs still wait');
}
