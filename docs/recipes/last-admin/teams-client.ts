// What the clients do.
export async function leave({ name }: { name: string }) {
  await fetch(`http://api/admins/${name}`, { method: 'DELETE' });
}
