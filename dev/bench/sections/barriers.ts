/** Barriers without a simulated world. */
import type { Operation } from '../../../core/machine/operations.ts';
import { MemoryGroup } from '../memory-group.ts';
import { figuresOf, ratePerSecond, sized } from '../section.ts';
import type { Measured, Measuring } from '../section.ts';

export const name = 'barriers';
export const about = 'Arrivals at a barrier that trips each time, three replicas in memory.';

const PARTICIPANTS = 64;

/** Arrivals a second; all participants arrive at once. */
function runBarrier(generations: number): number {
  const group = new MemoryGroup();
  const participants = Array.from({ length: PARTICIPANTS }, (_, i) => `p${i}`);
  const [created] = group.ask([{ f: 'createBarrier', barrier: 'b' }]);
  const { creation } = created as { creation: number };
  const of = { barrier: 'b', creation };
  for (const participant of participants) group.ask([{ f: 'register', ...of, participant }]);
  let generation = 0;
  const round = (): void => {
    generation += 1;
    group.ask(
      participants.map((participant): Operation => ({ f: 'arrive', ...of, participant, generation })),
    );
  };
  return ratePerSecond(generations * PARTICIPANTS, PARTICIPANTS, 50, round);
}

export async function measure(measuring: Measuring): Promise<Measured> {
  const generations = sized(measuring, 600);
  return {
    figures: await figuresOf(measuring, [
      ['participants-64', '64 participants at once', 'arrivalsPerSecond', () => runBarrier(generations)],
    ]),
  };
}
