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
