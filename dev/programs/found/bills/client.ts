import assert from 'node:assert/strict';

async function ask(method: string, path: string) {
  const answer = await fetch(`http://bills${path}`, { method, signal: AbortSignal.timeout(1_000) });
  if (!answer.ok) throw new Error(`status ${answer.status}`);
  return answer.json();
}

export async function addBill({ flat, id, cents }: { flat: string; id: string; cents: number }) {
  const { shares } = (await ask('PUT', `/${flat}/${id}/${cents}`)) as { shares: number[] };
  const sum = shares.reduce((a, b) => a + b);
  assert(sum === cents, `the shares of bill ${id} add up to ${sum}, not ${cents}`);
  return shares;
}
