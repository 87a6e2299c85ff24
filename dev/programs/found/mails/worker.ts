/** Takes orders from a stream and sends one confirmation for each. */
import { hostname } from 'node:os';
import { Redis } from 'ioredis';

const redis = new Redis({ host: 'redis', maxRetriesPerRequest: null });
redis.on('error', () => {});
await redis.xgroup('CREATE', 'orders', 'mailers', '0', 'MKSTREAM').catch(() => {});
const me = process.env['NAME'] ?? hostname();

async function handle([id, fields]: [string, string[]]) {
  const order = fields[1];
  const answer = await fetch('http://mail/messages', {
    method: 'POST',
    body: JSON.stringify({ order, text: 'Thank you!' }),
  });
  if (!answer.ok) throw new Error(`mail server says ${answer.status}`);
  console.log(`confirmed order ${order}`);
  await redis.xack('orders', 'mailers', id);
}

// What was begun before a restart comes first.
let from = '0';
for (;;) {
  try {
    const found = (await redis.xreadgroup(
      'GROUP',
      'mailers',
      me,
      'COUNT',
      1,
      'BLOCK',
      1000,
      'STREAMS',
      'orders',
      from,
    )) as [string, [string, string[]][]][] | null;
    const messages = found?.[0]?.[1] ?? [];
    if (messages.length === 0) from = '>';
    for (const message of messages) await handle(message);
  } catch (error) {
    console.error(String(error));
    from = '0';
  }
}
