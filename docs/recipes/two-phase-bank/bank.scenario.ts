import { atEachStep, atEnd, calls, crashes, group, partitions, scenario, services } from 'stormglass';
import shard from './shard.ts';

const accounts = ['a1', 'a2', 'b1', 'b2'];

export default scenario({
  name: 'bank',
  process: services(
    {
      a: group({ machine: shard }),
      b: group({ machine: shard }),
      coordinator: { run: './coordinator.ts', replicas: 2 },
    },
    { client: './teller.ts' },
  ),
  workload: calls(
    {
      transfer: ({ random }) => {
        const from = random.below(4);
        const to = (from + random.between(1, 3)) % 4;
        return { from: accounts[from], to: accounts[to], amount: random.between(1, 60) };
      },
    },
    { thinkMs: 400 },
  ),
  // A client of a group gives up after 5 s, so some partitions must last longer.
  faults: [
    atEachStep(),
    crashes({ leader: 0.5 }),
    partitions({ everyMs: [2_000, 8_000], lastMs: [500, 8_000] }),
  ],
  properties: [atEnd('moneyIsConserved')],
});
