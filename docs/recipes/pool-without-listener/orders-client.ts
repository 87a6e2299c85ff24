// What the clients do.
export async function order({ id }: { id: string }) {
  const response = await fetch(`http://shop/orders/${id}`, {
    method: 'POST',
    signal: AbortSignal.timeout(10_000),
  });
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.text();
}
