/** A read takes all that has arrived, however many writes it came from. */
import { Buffer } from 'node:buffer';

/** The size of libuv's buffer. */
const READ_MAX = 65_536;

/** Removes the first arrival. If that is data, it is joined with the data behind it. */
export function takeJoined(arrivals: (Uint8Array | number)[]): Uint8Array | number {
  let [count, length] = [0, 0];
  for (const what of arrivals) {
    if (typeof what === 'number' || length + what.length > READ_MAX) break;
    count += 1;
    length += what.length;
  }
  return count < 2 ? arrivals.shift()! : Buffer.concat(arrivals.splice(0, count) as Uint8Array[]);
}
