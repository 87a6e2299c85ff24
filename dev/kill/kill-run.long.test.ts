/**
 * Kills on each disk, with replaced replicas and with mistakes of operators. `.ci/long kills` kills far more
 * often.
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
  test.each(['real', 'cut-back'] as const)(
    'lose no acknowledged write, and are linearizable, on a disk that is %s',
    async (disk) => {
      const report = await killRun({ folder, recoveryMs: waitMs, kills: 8, disk, recoveryWrites: 25 });
      expect(report.findings).toEqual([]);
      expect(report.undecided).toEqual([]);
      expect({ stuck: report.stuck, ended: report.endedByThemselves, complaints: report.complaints }).toEqual(
        {
          stuck: false,
          ended: 0,
          complaints: '',
        },
      );
      expect(report.leadersKilled).toBeGreaterThan(0);
      expect(report.acknowledgedWrites).toBeGreaterThan(200);
    },
  );

  test('lose no acknowledged write while lost replicas are replaced by new ones', async () => {
    const report = await killRun({ folder, recoveryMs: waitMs, kills: 8, disk: 'real', replace: true });
    expect(report.findings).toEqual([]);
    expect({ stuck: report.stuck, complaints: report.complaints }).toEqual({ stuck: false, complaints: '' });
    expect(report.replaced).toBeGreaterThan(1);
  });

  test('refuse old copies and wrong peers, and lose nothing while clients hang up', async () => {
    const report = await killRun({
      folder,
      recoveryMs: waitMs,
      kills: 5,
      disk: 'real',
      replace: true,
      slips: true,
    });
    expect(report.findings).toEqual([]);
    expect({ stuck: report.stuck, complaints: report.complaints }).toEqual({ stuck: false, complaints: '' });
    expect(report.slips).toEqual({ foldersPutBack: 1, peersMistyped: 1, hangUps: 1, missed: [] });
  });
});
