/** Decides whether a statement gives way to others, as on a real server when it loses its core. */
import type { Pause, Server } from './host.ts';

/** One statement in this many gets a pause. It has none if it ends before the drawn place. */
const ONE_IN = 4;
/** The first place follows the snapshot, and the second precedes the first row that is written. */
const places = [1, 2, 2, 2, 3, 3, 4, 6];
/** Long enough for a statement that was sent at the same time. */
const MS_MAX = 3;

export function drawPause({ below }: Pick<Server, 'below'>): Pause | null {
  if (below(ONE_IN) !== 0) return null;
  return { places: 'all', nth: places[below(places.length)]!, ms: 1 + below(MS_MAX) };
}
