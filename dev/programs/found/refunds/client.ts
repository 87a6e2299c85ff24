import assert from 'node:assert/strict';

async function ask(method: string, path: string) {
  const answer = await fetch(`http://refunds${path}`, { method, signal: AbortSignal.timeout(1_000) });
  if (!answer.ok) throw new Error(`status ${answer.status}`);
  return answer.json();
}

export async function pay({ card, id, cents }: { card: string; id: string; cents: number }) {
  const { before, after } = await ask('POST', `/${card}/pay/${id}/${cents}`);
  assert(after === before - cents, `payment ${id} took card ${card} from ${before} to ${after}`);
}

export async function refund({ card, id }: { card: string; id: string }) {
  const booked = await ask('POST', `/${card}/refund/${id}`);
  if (booked === null) return 'no such payment';
  assert(
    booked.after > booked.before,
    `the refund of ${id} took card ${card} from ${booked.before} to ${booked.after}`,
  );
}
