/** Waits for documents, and prints them. */
import { Redis } from 'ioredis';

const redis = new Redis('redis://proxy', { maxRetriesPerRequest: null }).on('error', console.error);

while (true) console.log('printed', await redis.brpop('documents', 0));
