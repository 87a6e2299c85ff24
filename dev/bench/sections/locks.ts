/** Locks without a simulated world. */
import type { Operation } from '../../../core/machine/operations.ts';
import { MemoryGroup } from '../memory-group.ts';
import { figuresOf, ratePerSecond, sized } from '../section.ts';
import type { Measured, Measuring } from '../section.ts';

export const name = 'locks';
export const about = 'Pairs of acquire and release, three replicas in memory, no world.';

const BATCH = 64;

/** Pairs of acquire and release a second. @param batch number of locks that are acquired at once */
function runLocks(pairs: number, batch: number): number {
  const group = new MemoryGroup();
  const names = Array.from({ length: batch }, (_, i) => `l${i}`);
  const round = (): void => {
    const granted = group.ask(
      names.map((lock): Operation => ({ f: 'acquire', lock, holder: 'h', waitUs: 0 })),
    );
    group.ask(
      names.map((lock, i): Operation => ({
        f: 'release',
        lock,
        holder: 'h',
        token: (granted[i] as { token: number }).token,
      })),
    );
  };
  return ratePerSecond(pairs, batch, 2_000 / batch, round);
}

export async function measure(measuring: Measuring): Promise<Measured> {
  const alone = sized(measuring, 10_000);
  const together = BATCH * sized(measuring, 400);
  return {
    figures: await figuresOf(measuring, [
      ['one-by-one', 'one by one', 'pairsPerSecond', () => runLocks(alone, 1)],
      ['batches-of-64', `${BATCH} locks at once`, 'pairsPerSecond', () => runLocks(together, BATCH)],
    ]),
  };
}
