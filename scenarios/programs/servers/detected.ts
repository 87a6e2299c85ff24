/** The functions of the servers that `init app` can write into a scenario, by name. */
import type { Service } from '../services/service.ts';
import { mongodb } from './mongodb.ts';
import { postgres } from './postgres.ts';
import { redis } from './redis.ts';
import { smtp } from './smtp.ts';

export const detectedServers: { readonly [name: string]: (options: object) => Service } = {
  mongodb,
  postgres,
  redis,
  smtp,
};
