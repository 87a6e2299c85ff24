export async function insert({ id }: { id: string }): Promise<void> {
  const answer = await fetch(`http://store/${id}`, { method: 'POST' });
  const text = await answer.text();
  if (!answer.ok) throw new Error(text);
}
