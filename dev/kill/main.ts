/**
 * `npm run kill -- [--kills N] [--disk real|cut-back|lying] [--replace] [--slips]`: runs a long kill test and
 * prints its figures. Exit code 1: a violation or another failure.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { killRun } from './kill-run.ts';
import type { KillReport } from './kill-run.ts';
import type { DiskMode } from './processes.ts';

const { values } = parseArgs({
  options: {
    kills: { type: 'string', default: '100' },
    disk: { type: 'string', default: 'real' },
    replace: { type: 'boolean', default: false },
    slips: { type: 'boolean', default: false },
  },
});
const kills = Number(values.kills);
if (
  !Number.isSafeInteger(kills) ||
  kills < 1 ||
  !['real', 'cut-back', 'lying'].includes(values.disk) ||
  ((values.replace || values.slips) && values.disk !== 'real')
) {
  process.stderr.write(
    'npm run kill -- --kills 100 --disk real|cut-back|lying\nnpm run kill -- --kills 100 --replace --slips\n',
  );
  process.exit(2);
}
const folder = mkdtempSync(join(tmpdir(), 'stormglass-kill-'));
try {
  const startedMs = performance.now();
  const report = await killRun({
    folder,
    kills,
    disk: values.disk as DiskMode,
    replace: values.replace,
    slips: values.slips,
  });
  print(report, performance.now() - startedMs);
  const { findings, undecided, endedByThemselves, stuck, slips } = report;
  const failures = findings.length + undecided.length + endedByThemselves + slips.missed.length;
  process.exitCode = failures > 0 || stuck ? 1 : 0;
} finally {
  rmSync(folder, { recursive: true, force: true });
}

function print(report: KillReport, wallMs: number): void {
  const { ok, fail, info } = report.operations;
  const { foldersPutBack, peersMistyped, hangUps, missed } = report.slips;
  const slips = `slips: ${foldersPutBack} folders put back, ${peersMistyped} times wrong peers, ${hangUps} times clients hung up; ${missed.length} missed`;
  process.stdout.write(
    [
      `${report.kills} kills (${report.leadersKilled} times the leader), ${report.pauses} pauses, ${report.replaced} replicas replaced, disk ${values.disk}, ${(wallMs / 1000).toFixed(0)} s`,
      `operations: ${ok} ok, ${fail} failed, ${info} unknown; ${report.acknowledgedWrites} writes acknowledged`,
      `down after the kill of a leader, ms: ${spread(report.downMs)}`,
      `from the start of a process until it knows a leader, ms: ${spread(report.backMs)}`,
      ...(values.slips ? [slips, ...missed] : []),
      `${report.observations} observations checked: ${report.findings.length} violations, ${report.undecided.length} undecided`,
      ...report.findings.map((finding) => `${finding.property}: ${finding.message}`),
      ...report.undecided.map((open) => `${open.property} undecided: ${open.message}`),
      ...(report.stuck ? ['the group did not come back after the last kill'] : []),
      ...(report.endedByThemselves > 0 ? [`${report.endedByThemselves} processes ended by themselves`] : []),
      ...(report.complaints === '' ? [] : [report.complaints.trimEnd()]),
      '',
    ].join('\n'),
  );
}

/** @param ms in ascending order */
function spread(ms: readonly number[]): string {
  const at = (share: number): string =>
    ms[Math.min(ms.length - 1, Math.floor(share * ms.length))]?.toFixed(0) ?? '-';
  return `median ${at(0.5)}, p90 ${at(0.9)}, longest ${at(1)}`;
}
