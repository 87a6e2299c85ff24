import { createClient } from 'redis';
import { eventually } from '../common/eventually.ts';

const redis = createClient({ url: 'redis://proxy', password: 'example' }).on('error', console.error);
await redis.connect();

export function visit(): Promise<number> {
  return redis.incr('visits');
}

export function visitsAreCounted(): Promise<void> {
  return eventually(visit, 'a command gets no answer');
}
