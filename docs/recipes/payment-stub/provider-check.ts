// What the clients do, and the check at the end of a run.
import assert from 'node:assert/strict';

export async function order({ id }: { id: string }) {
  const response = await fetch(`http://shop/${id}`, { method: 'POST' });
  if (!response.ok) throw new Error(`status ${response.status}`);
}

export async function nobodyPaidTwice() {
  const response = await fetch('http://stripe/-/requests');
  const requests = (await response.json()) as { method: string; body: string }[];
  const charges = requests.filter(({ method }) => method === 'POST');
  const orders = charges.map(({ body }) => new URLSearchParams(body).get('metadata[order]'));
  assert.equal(new Set(orders).size, orders.length);
}
