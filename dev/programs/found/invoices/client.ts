import { Redis } from 'ioredis';

export async function invoice({ customer }: { customer: number }) {
  const answer = await fetch(`http://invoices/invoices/${customer}`, { method: 'POST' });
  if (!answer.ok) throw new Error(`status ${answer.status}`);
  return answer.json();
}

export async function numbersAreUnique() {
  const redis = new Redis('redis://redis');
  const all = (await redis.lrange('invoices', 0, -1)).map(
    (line) => JSON.parse(line) as { number: number; customer: string },
  );
  const seen = new Map<number, string>();
  for (const { number, customer } of all) {
    if (seen.has(number))
      throw new Error(`customers ${seen.get(number)} and ${customer} both have invoice ${number}`);
    seen.set(number, customer);
  }
  redis.disconnect();
}
