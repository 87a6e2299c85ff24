/** Listeners that pile up on one emitter. */
import { oneLine } from '../../../../reports/words/visible-text.ts';
import { atLine, beganAt, type Candidate, folded, isAlive, isOld } from './candidate.ts';
import type { Look } from './look.ts';

/** Packages add a listener for each request under way. Node warns above ten. */
const MANY = 11;
const EVENT_MAX = 40;

export function piledListeners(look: Look): Candidate[] {
  const piles = look.listeners.filter(({ origin, count }) => {
    const [line] = origin.stack.lines;
    if (line === undefined || !isAlive(look, origin)) return false;
    // A function of Node, such as `pipe`, adds listeners of its own.
    const isOwn =
      line.isOwn && origin.stack.ofNode.every((name) => /(^|\.)(on|once|addListener)$/.test(name));
    return isOwn || (count >= MANY && isOld(look, origin));
  });
  piles.sort((a, b) => b.count - a.count);
  const groups = folded(piles, ({ origin }) => [origin.process.node, origin.stack.lines[0]!.place]);
  return groups.map(([{ origin, event, count }]) => ({
    kind: 'listener',
    ...beganAt(origin),
    text: `has ${count} listeners for '${oneLine(event, EVENT_MAX)}' on one emitter, added ${atLine(origin.stack.lines[0]!)}`,
    rank: 'leak',
  }));
}
