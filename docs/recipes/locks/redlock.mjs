import { Redis } from 'ioredis';
import Redlock from 'redlock';

const redis = new Redis('redis://redis').on('error', () => {});
const redlock = new Redlock([redis]);

export function withLock(name, work) {
  return redlock.using([name], 2_000, (signal) => work({ signal }));
}
