// Sells a seat to whoever gets the lock for that seat.
import { randomUUID } from 'node:crypto';
import express from 'express';
import { Redis } from 'ioredis';
import { lock } from 'stormglass/notes';

const sentinels = [1, 2, 3].map((n) => ({ host: `sentinel-${n}`, port: 26379 }));
const redis = new Redis({ name: 'mymaster', sentinels });
const boxOffice = express();

boxOffice.post('/seats/:seat', async (request, response) => {
  const { seat } = request.params;
  // Nobody else gets this seat for ten minutes.
  const holder = randomUUID();
  const askedAt = Date.now();
  const isFree = await redis.set(`lock:${seat}`, holder, 'PX', 600_000, 'NX');
  if (isFree) lock.acquired(`seat-${seat}`, { holder, ttlMs: 600_000, askedAt });
  if (isFree) await fetch(`http://hall/tickets/${seat}`, { method: 'POST' });
  response.end(isFree ? 'yours' : 'taken');
});
boxOffice.listen(80);
