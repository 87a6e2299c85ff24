import postgres from 'postgres';
import { eventually } from '../common/eventually.ts';

const sql = postgres({ host: 'db', user: 'prices' });
let latest = '';
await sql.listen('prices', (price: string) => void (latest = price));

export async function announce({ price }: { price: string }): Promise<void> {
  await sql.notify('prices', price);
}

export function changesStillArrive(): Promise<void> {
  return eventually(async () => {
    await announce({ price: 'final' });
    return latest === 'final';
  }, 'the listener gets no notifications');
}
