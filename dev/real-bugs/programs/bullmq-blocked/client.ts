import { Queue } from 'bullmq';

const queue = new Queue('reports', { connection: { host: 'redis' } });

export async function report({ id }: { id: string }): Promise<void> {
  await queue.add('report', { id });
}
