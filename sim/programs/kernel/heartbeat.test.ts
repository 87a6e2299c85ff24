import { expect, onTestFinished, test } from 'vitest';
import { onHeartbeat } from '../../heartbeat.ts';
import { runProgram } from '../harness.test-support.ts';

test('each event of a program tells the watchdog that the worker is alive', async () => {
  let beats = 0;
  onHeartbeat(() => (beats += 1));
  onTestFinished(() => onHeartbeat(() => {}));
  await runProgram(`for (let i = 1; i <= 50; i += 1) setTimeout(() => {}, 10 * i);`);
  expect(beats).toBeGreaterThanOrEqual(50);
});

test('a search through the files of the project is no endless loop, but a second look at a file may be', async () => {
  const files = Object.fromEntries(Array.from({ length: 100 }, (_, i) => [`data/${i}.txt`, '']));
  let beats = 0;
  onHeartbeat(() => (beats += 1));
  onTestFinished(() => onHeartbeat(() => {}));
  await runProgram({
    ...files,
    'program.mjs': `import { readdirSync, statSync } from 'node:fs';
      for (let round = 0; round < 10; round += 1)
        for (const name of readdirSync('data')) statSync('data/' + name);`,
  });
  expect(beats).toBeGreaterThanOrEqual(100);
  expect(beats).toBeLessThan(1_000);
});
