import assert from 'node:assert/strict';

export async function order({ id }: { id: string }) {
  const answer = await fetch(`http://orders/orders/${id}`, { method: 'POST' });
  if (!answer.ok) throw new Error(`status ${answer.status}`);
  return answer.json();
}

export async function oneParcelEach() {
  const requests = (await (await fetch('http://warehouse/-/requests')).json()) as {
    body: { order: string };
  }[];
  const orders = requests.map(({ body }) => body.order);
  assert.equal(orders.length, new Set(orders).size);
}
