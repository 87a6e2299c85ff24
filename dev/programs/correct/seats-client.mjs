import assert from 'node:assert';
import { ask } from './ask.mjs';

const bought = [];

export async function buy({ seat, person }) {
  const isSold = await ask(`http://box/seats/${seat}`, { person });
  if (isSold) bought.push([String(seat), person]);
  return isSold;
}

export async function eachSeatIsSoldOnce() {
  const tickets = new Map(await ask('http://box/tickets', undefined, 20));
  for (const [seat, people] of tickets)
    assert(people.length === 1, `seat ${seat} was sold to ${people.join(' and ')}`);
  for (const [seat, person] of bought)
    assert(tickets.get(seat)?.includes(person), `the ticket of ${person} for seat ${seat} is lost`);
}
