import assert from 'node:assert/strict';

export async function write({ tenant, title }: { tenant: string; title: string }) {
  const headers = { 'x-tenant': tenant, 'content-type': 'application/json' };
  const created = await fetch('http://api/notes', {
    method: 'POST',
    headers,
    body: JSON.stringify({ title }),
  });
  if (!created.ok) throw new Error(`HTTP ${created.status}`);
  const { id } = (await created.json()) as { id: number };
  const read = await fetch(`http://api/notes/${id}`, { headers });
  assert.equal(read.status, 200, `note ${id} cannot be read back`);
  return id;
}
