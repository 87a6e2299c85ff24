export async function order({ item, count }) {
  const answer = await fetch(`http://shop:8080/orders/${item}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ count }),
    signal: AbortSignal.timeout(2_000),
  });
  return answer.json();
}
