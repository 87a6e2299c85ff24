import { expect, test } from 'vitest';
import { exactly, inMacrotask, runSeed, scenario, services } from '../../../backends/index.ts';
import { folderWith } from '../../../../dev/build/folders.ts';

/**
 * The first host listens from 3 s on. @returns the times of the joiner's starts in seconds, and the findings
 */
async function outcomeOf(joiner: string, untilMs = 15_000) {
  const from = folderWith({
    'first.cjs': "setTimeout(() => require('node:net').createServer().listen(7000), 3_000);",
    'joiner.cjs': `console.log('starts'); const join = () => require('node:net').connect(7000, 'first'); ${joiner}`,
  });
  const process = services(
    { first: './first.cjs', joiner: { run: './joiner.cjs', joinsAfterMs: 1_500 } },
    { from },
  );
  const run = exactly(scenario({ name: 'join', process, properties: [] }), {
    servers: 2,
    untilMs,
    healMs: { quorum: 0, all: 15_000 - untilMs },
  });
  const starts: number[] = [];
  const { findings } = await inMacrotask(() =>
    runSeed(run, 1, {
      listener: {
        printed: ({ text }, { at }) => void (text === 'starts' && starts.push(Math.round(at / 1e5) / 10)),
      },
    }),
  );
  return [starts, findings.map(({ rule }) => rule)];
}

test('a program that joins starts late, and again until it reaches its peer', async () => {
  expect(await outcomeOf("join().on('error', () => process.exit(1));")).toEqual([[1.5, 2.5, 3.5], []]);
});

test.each([
  ['before it has tried to connect', 'process.exit(1);', 'exited'],
  ['by an uncaught error', 'join();', 'threw'],
  [
    'long after its start',
    "join().on('error', () => {}); setTimeout(() => process.exit(1), 11_000);",
    'exited',
  ],
])('its end %s is a violation', async (_, joiner, rule) => {
  expect(await outcomeOf(joiner)).toEqual([[1.5], [rule]]);
});

test('it may go on exiting while faults last, but not for long after them', async () => {
  const [starts, rules] = await outcomeOf(
    "join().on('error', () => {}); setTimeout(() => process.exit(1), 20);",
    8_000,
  );
  expect([starts!.length, rules]).toEqual([13, ['exited']]);
});
