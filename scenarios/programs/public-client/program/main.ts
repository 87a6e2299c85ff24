/** The program of the clients. It uses only the public interface of `GroupClient`, and notes what it sees. */
export { meet } from './barrier.ts';
export { end } from './ends.ts';
export { count, write } from './keys.ts';
export { lead, lock, queueUp } from './locks.ts';
export { observe, watch } from './streams.ts';
