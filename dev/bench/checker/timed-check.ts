/** Runs the command `stormglass check FILE`, and measures its whole process. */
import { spawnSync } from 'node:child_process';
import { built } from '../own-process.ts';

/** Node does not report what a child process has used, so the child writes that to standard error. */
const reportsUsage = `data:text/javascript,process.on('exit', () => console.error(JSON.stringify(process.resourceUsage())))`;

export interface TimedCheck {
  readonly exitCode: number | null;
  readonly printed: string;
  readonly cpuSeconds: number;
  readonly residentMb: number;
}

/** @throws Error if the process has crashed */
export function timedCheck(file: string): TimedCheck {
  const command = ['--import', reportsUsage, built('../../scenarios/cli/main'), 'check', file];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8' });
  const last = stderr.trim().split('\n').at(-1) ?? '';
  if (!last.startsWith('{')) throw new Error(`check ${file} has crashed:\n${stdout}${stderr}`);
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(last) as NodeJS.ResourceUsage;
  const cpuSeconds = (userCPUTime + systemCPUTime) / 1e6;
  return { exitCode: status, printed: stdout + stderr, cpuSeconds, residentMb: maxRSS / 1024 };
}
