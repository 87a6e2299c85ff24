// What the clients do, and a check for the end of a run.
import assert from 'node:assert/strict';

export async function buy({ seat }: { seat: number }) {
  const response = await fetch(`http://box-office/seats/${seat}`, { method: 'POST' });
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.text();
}

export async function noSeatIsSoldTwice() {
  const response = await fetch('http://hall/tickets');
  const tickets = (await response.json()) as string[];
  const twice = tickets.find((seat, i) => tickets.indexOf(seat) !== i);
  assert(twice === undefined, `seat ${twice} was sold twice`);
}
