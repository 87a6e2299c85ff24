import { Redis } from 'ioredis';
import { eventually } from '../common/eventually.ts';

const redis = new Redis('redis://redis').on('error', console.error);

export function print(): Promise<number> {
  return redis.lpush('documents', 'a letter');
}

export async function allIsPrinted(): Promise<void> {
  await print();
  await eventually(async () => (await redis.llen('documents')) === 0, 'documents still wait');
}
