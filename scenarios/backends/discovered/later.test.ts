import { expect, test } from 'vitest';
import { addCounters } from '../../../reports/result/counts/counters.ts';
import { workingWrites } from '../../../reports/result/counts/writes.ts';
import { leadingLinesOf } from '../../../reports/terminal/counter-lines.ts';
import { refusalLines } from '../../../reports/backends/refusal-lines.ts';
import { runSeed } from '../../engine/run/run-seed.ts';
import { atomicCalls, discovered, inMacrotask, scenario } from '../index.ts';
import { processOf } from './learn.test-support.ts';
import { serverWith, storing } from './programs.test-support.ts';

const server = serverWith(`
  ${storing('/notes')}
  app.put('/flags', async (req, res) => {
    const { name } = req.body;
    if (name === undefined) return refuse(res, 400, 'No name');
    if (await table('flags').findOne({ name })) return refuse(res, 409, 'Taken');
    await table('flags').insertOne({ name });
    res.sendStatus(201);
  });`);

test('trials begin with the first writes, and a later seed finds the race of another route', async () => {
  const world = scenario({
    name: 'club',
    process: processOf({ server }),
    workload: discovered({ searchRequests: 3 }),
    properties: [atomicCalls()],
  });
  const first = await inMacrotask(() => runSeed(world, 1, { withTimeline: false }));
  expect(workingWrites(first.counters)).toEqual(['POST /notes']);
  expect(first.findings).toEqual([]);
  expect(await inMacrotask(() => world.plan(1).lastSeed)).toBe(2);

  const second = await inMacrotask(() => runSeed(world, 2, { withTimeline: false }));
  expect(second.findings.map(({ message }) => message)).toEqual([
    expect.stringContaining('Two requests PUT /flags at once both get 201'),
  ]);
  const both = addCounters(first.counters, await inMacrotask(() => world.plan(2).counters));
  expect(Object.keys(both!['discovered']!)).toEqual([expect.stringMatching(/^1 of 2 writes works/)]);
  expect(refusalLines(first.counters)).not.toEqual([]);
  expect(leadingLinesOf({ about: {}, counters: both } as never, Infinity)).toEqual([
    [
      'writes',
      '2 of 2 writes work. Express has 2 routes. A longer search in later seeds found 1 of the working writes.',
    ],
  ]);
});
