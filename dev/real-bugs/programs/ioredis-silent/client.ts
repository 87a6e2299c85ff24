export async function order({ id }: { id: string }): Promise<void> {
  const answer = await fetch(`http://shop/orders/${id}`, {
    method: 'POST',
    signal: AbortSignal.timeout(8_000),
  });
  const text = await answer.text();
  if (!answer.ok) throw new Error(text);
}
