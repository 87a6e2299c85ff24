// What the clients do.
import assert from 'node:assert';

export async function visit({ page }: { page: string }) {
  const response = await fetch(`http://visits/${page}`, { method: 'POST' });
  if (!response.ok) throw new Error(`status ${response.status}`);
  const count = Number(await response.text());
  assert(count === 1, `page ${page} has ${count} documents`);
}
