import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { faults } from './faults.ts';
import { lackOfNamespaces } from './namespaces.ts';
import type { TrialReport } from './trial.ts';

const main = fileURLToPath(new URL('../../dist/dev/machines/main.js', import.meta.url));

test('a group on four machines loses nothing in partitions, losses, kills and moves', async ({
  skip,
  signal,
}) => {
  const lack = lackOfNamespaces();
  skip(lack !== null, `it needs Linux namespaces, iproute2 and nftables: ${lack}`);
  const { stdout, stderr } = await new Promise<{ stdout: string; stderr: string }>((resolve) => {
    execFile(process.execPath, [main, '--json'], { signal }, (_, stdout, stderr) =>
      resolve({ stdout, stderr }),
    );
  });
  expect(stderr).toBe('');
  const report = JSON.parse(stdout) as TrialReport;
  expect(report.failures).toEqual([]);
  expect(report.recoveries).toHaveLength(faults.length);
  expect(report.changesWatched).toBeGreaterThan(faults.length);
  expect(report.putsAcknowledged).toBeGreaterThan(0);
  expect(report.changesWatched).toBeGreaterThanOrEqual(report.putsAcknowledged);
});
