export async function buy({ at }) {
  const response = await fetch(`http://${at}/orders`, { method: 'POST' });
  return response.text();
}
