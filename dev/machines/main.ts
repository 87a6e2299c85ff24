/**
 * `npm run machines -- [--rounds N] [--json]`: runs the trial on four machines, and prints how soon the group
 * was back after each fault. Exit code 1: a violation or another failure.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { lackOfNamespaces, unshared } from './namespaces.ts';
import { trial } from './trial.ts';
import type { TrialReport } from './trial.ts';
import { table } from '../../core/text/table.ts';

const { values } = parseArgs({
  options: {
    rounds: { type: 'string', default: '1' },
    json: { type: 'boolean', default: false },
    // The process outside gives this folder to the one inside the namespaces.
    inside: { type: 'string' },
  },
});
process.exitCode = await (values.inside === undefined ? outside() : inside(values.inside));

async function outside(): Promise<number> {
  if (!/^([1-9]|[1-4]\d|50)$/.test(values.rounds))
    return refuse(`--rounds takes 1 to 50; got "${values.rounds}".`);
  const lack = lackOfNamespaces();
  if (lack !== null) return refuse(`The trial needs Linux namespaces, iproute2 and nftables: ${lack}`);
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-machines-'));
  try {
    const child = spawn(unshared[0], [...unshared.slice(1), ...process.argv, '--inside', folder], {
      stdio: 'inherit',
    });
    // The first process of a namespace ignores other signals.
    for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => child.kill('SIGKILL'));
    const [code] = (await once(child, 'close')) as [number | null];
    return code ?? 130;
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

function refuse(text: string): number {
  process.stderr.write(`${text}\n`);
  return 2;
}

async function inside(folder: string): Promise<number> {
  const report = await trial(folder, Number(values.rounds));
  process.stdout.write(`${values.json ? JSON.stringify(report) : linesOf(report).join('\n')}\n`);
  return report.failures.length > 0 ? 1 : 0;
}

function linesOf({ recoveries, operations, changesWatched, observations, failures }: TrialReport): string[] {
  const rows = [
    ['longest pause in ms', 'meanwhile', 'start', 'then: clients', 'watch', 'replicas'],
    ...recoveries.map(({ fault, meanwhile, start, clients, watch, replicas }) =>
      [fault, meanwhile ?? '-', start, clients, watch, replicas].map(String),
    ),
  ];
  return [
    ...table(rows, { right: [1, 2, 3, 4, 5] }),
    `operations: ${operations.ok} ok, ${operations.fail} failed, ${operations.info} unknown`,
    `${observations} observations and ${changesWatched} changes of a watch checked: ${failures.length} failures`,
    ...failures.slice(0, 20),
  ];
}
