import { expect, test } from 'vitest';
import { drive } from './load.ts';

test('goes on until there is something to measure, however slow the disk', async () => {
  const aWrite = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 60));
  const { writesASecond, medianMs } = await drive(1, 5, aWrite);
  expect(writesASecond).toBeGreaterThan(0);
  expect(medianMs).toBeGreaterThan(50);
});

test('ends early once it is told to, with nothing measured', async () => {
  const stop = AbortSignal.abort();
  const aWrite = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 60));
  expect((await drive(1, 60_000, aWrite, { stop })).writesASecond).toBe(0);
});

test('rejects with the write that was not acknowledged', async () => {
  const refused = new Error('no leader');
  await expect(drive(2, 60_000, () => Promise.reject(refused))).rejects.toBe(refused);
});
