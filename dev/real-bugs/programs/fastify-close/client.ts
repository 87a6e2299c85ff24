export async function order({ id }: { id: string }): Promise<void> {
  const answer = await fetch(`http://front/orders/${id}`, { method: 'POST' });
  await answer.text();
  if (!answer.ok) throw new Error(`${answer.status}`);
}
