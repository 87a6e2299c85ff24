// What the clients do.
export async function earn({ member, amount }: { member: number; amount: number }) {
  const response = await fetch(`http://api:3000/members/${member}/points/${amount}`, { method: 'POST' });
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.json();
}
