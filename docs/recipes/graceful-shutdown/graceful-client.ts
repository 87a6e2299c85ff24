export async function order(): Promise<void> {
  const response = await fetch('http://front/orders', { method: 'POST' });
  await response.text();
  if (!response.ok) throw new Error(`order: ${response.status}`);
}
