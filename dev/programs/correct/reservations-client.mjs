import assert from 'node:assert';
import { ask } from './ask.mjs';

export const reserve = ({ seat, person }) => ask(`http://desk/seats/${seat}`, { person });

export async function eachSeatIsReservedOnce() {
  const seats = await ask('http://desk/seats', undefined, 20);
  assert(seats.length > 0, 'nobody got a seat');
  for (const [seat, people] of seats)
    assert(people.length === 1, `seat ${seat} was reserved for ${people.join(' and ')}`);
}
