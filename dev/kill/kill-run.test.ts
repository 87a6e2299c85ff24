/**
 * Real processes are killed while they write, and the checkers of simulated runs check them. A disk whose
 * fsync does nothing proves that the checkers notice a missing fsync.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { waitMs } from '../build/time-limits.ts';
import { killRun } from './kill-run.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'stormglass-kill-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

describe('three real replicas that are killed while they write', () => {
  test('lose acknowledged writes if fsync does nothing, and the checkers report it', async () => {
    const report = await killRun({ folder, recoveryMs: waitMs, kills: 6, disk: 'lying', allAtOnce: true });
    expect(report.findings.map((finding) => finding.property)).toContain('linearizable-register');
  });

  test('lose no acknowledged write if all three are killed at once', async () => {
    const report = await killRun({ folder, recoveryMs: waitMs, kills: 9, disk: 'cut-back', allAtOnce: true });
    expect(report.findings).toEqual([]);
    expect(report.stuck).toBe(false);
  });
});
