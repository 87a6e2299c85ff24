/** Decides where a command gives way to others, as on a real server when it loses its core. */
import { setTimeout as sleep } from 'node:timers/promises';
import { simulator } from '../simulator.ts';
import type { Request } from './commands/request.ts';

/** Long enough for a command that was sent at the same time. */
const MS_MAX = 3;

/** For one command. The nth place has a pause once in n + 1 times, so a long command gets only a few. */
export function drawPauses(): Request['giveWay'] {
  const below = simulator()?.below ?? ((bound: number) => Math.floor(Math.random() * bound));
  let places = 0;
  return () => (below((places += 1) + 1) === 0 ? sleep(1 + below(MS_MAX)) : null);
}
