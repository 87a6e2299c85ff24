import { Redis } from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';
import { sendMail } from './mailer.ts';

const redis = new Redis('redis://redis', { maxRetriesPerRequest: null });
redis.on('error', () => {});
await redis.xgroup('CREATE', 'meetings', 'invites', '0', 'MKSTREAM').catch(() => {});

async function read(from: string) {
  const reply = await redis.xreadgroup(
    'GROUP',
    'invites',
    'worker',
    'COUNT',
    10,
    'STREAMS',
    'meetings',
    from,
  );
  return (reply?.[0]?.[1] ?? []) as [string, string[]][];
}

for (;;) {
  const entries = [...(await read('0')), ...(await read('>'))];
  for (const [id, fields] of entries) {
    const { meeting, guests } = JSON.parse(fields[1]) as { meeting: string; guests: string[] };
    guests.forEach(async (guest) => {
      await sendMail(guest, meeting);
    });
    await redis.xack('meetings', 'invites', id);
  }
  if (entries.length === 0) await sleep(200);
}
