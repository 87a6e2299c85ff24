/** Runs each command of `--help` whole, in the order in which a user might, and reads what it prints. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { freePorts } from '../../../core/host/real-group.test-support.ts';
import { commands } from '../commands.ts';
import { Started } from '../group/started.test-support.ts';
import { installPackage, runCommand } from './installed-package.test-support.ts';

const folder = mkdtempSync(join(tmpdir(), 'stormglass-commands-'));
const tried = new Set<string>();

beforeAll(() => {
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  installPackage(folder);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function expectCommand(line: string, code: number, printed: RegExp): Promise<void> {
  const words = line.split(' ');
  tried.add(words[0]!);
  const { out, err, ...ran } = await runCommand(folder, words);
  expect(out + err, line).toMatch(printed);
  expect(out + err, line).not.toMatch(/\b(undefined|NaN)\b|\[object /);
  expect(ran.code, line).toBe(code);
}

test('the commands for a scenario', async () => {
  await expectCommand('init protocol', 0, /^stormglass\/tickets\.ts +the system/m);
  await expectCommand('list', 0, /tickets +Tickets under crashes/);
  await expectCommand('explore tickets --operations 1 --deviations 1 --workers 1', 0, /\d+ runs/);
  const system = join(folder, 'stormglass/tickets.ts');
  writeFileSync(system, readFileSync(system, 'utf8').replace('ticket: token', 'ticket: 7'));
  await expectCommand('run tickets --seeds 2 --workers 1 --no-shrink', 1, /got ticket 7, which was issued/);
  await expectCommand('show 1', 0, /got ticket 7/);
  const repro = 'stormglass-out/tickets-1';
  await expectCommand(`replay ${repro}.json`, 1, /^Same run: [\d,]+ events/);
  await expectCommand(`shrink ${repro}.json`, 1, /the smallest run found/);
  await expectCommand(`diff ${repro}.json ${repro}.shrunk.json`, 1, /^They differ from event/m);
  await expectCommand('report stormglass-out/.last-run.json', 1, /^Violated: 1 kind of violation/m);
  await expectCommand('accept', 0, /stormglass-known\.yaml/);
  await expectCommand('run tickets --seeds 2 --workers 1', 0, /^No new failure/m);
});

test('the commands for the built-in Raft', async () => {
  await expectCommand('consensus', 0, /leader[^]*lock[^]*barrier/i);
  await expectCommand('bugs truncate-on-match --only-catalogue', 0, /truncate-on-match +\S/);
  await expectCommand('consensus-bench --only elections --seeds 2', 0, /^ {2}failover to leader/m);
});

test('the commands for recorded histories and requests', async () => {
  const history = [
    ...['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'write', value: 1 })),
    ...['invoke', 'ok'].map((type) => ({ process: 1, type, f: 'read', value: type === 'ok' ? 2 : null })),
  ];
  writeFileSync(join(folder, 'history.jsonl'), history.map((one) => JSON.stringify(one)).join('\n'));
  await expectCommand('check history.jsonl', 1, /not linearizable/i);
  writeFileSync(
    join(folder, 'app.mjs'),
    `import { createServer } from 'node:http';
    const server = createServer((_, response) => response.end('{}')).listen(0, '127.0.0.1', async () => {
      await fetch('http://127.0.0.1:' + server.address().port + '/orders', { method: 'POST', body: '{}' });
      server.close();
      server.closeAllConnections();
    });`,
  );
  await expectCommand('record -- node app.mjs', 0, /1 request[^]*journeys\.har|journeys\.har[^]*1 request/);
});

test('the commands for a real group', async () => {
  const [port, nextPort] = await freePorts(2);
  const peers = `--peers 127.0.0.1:${port}`;
  const start = (line: string): Started => {
    tried.add(line.split(' ')[0]!);
    return new Started(line.split(' '));
  };
  await expectCommand('certs --dir certs --replica 0', 0, /replica-0/);
  await start(`serve --id 0 ${peers} --dir ${join(folder, 'n0')}`).says(/listens on/);
  await expectCommand(`put ${peers} a one`, 0, /^version \d+\n$/);
  await expectCommand(`status ${peers}`, 0, /leader/);
  await expectCommand(`members ${peers}`, 0, new RegExp(`127.0.0.1:${port}`));
  await expectCommand(`limits ${peers}`, 0, /^keys +\d+$/m);
  await expectCommand(`get ${peers} a`, 0, /^one\n$/);
  await expectCommand(`barriers ${peers}`, 0, /^the group has no barriers/);
  await expectCommand(`backup ${peers} --to backup`, 0, /backup/);
  const watch = start(`watch ${peers} a`);
  await watch.says(/watching/);
  await expectCommand(`delete ${peers} a`, 0, /^deleted/);
  await watch.says(/\d+ delete a/);
  const lock = start(`lock ${peers} jobs -- ${process.execPath} -p 6*7`);
  await lock.says(/^42$/m);
  expect(await lock.ended).toBe(0);
  const restore = `restore --from backup --dir new --cluster new --listen 127.0.0.1:${nextPort}`;
  await expectCommand(restore, 0, /npx stormglass serve .*--cluster new/);
});

test('no command is left out above', () => {
  expect([...tried].sort()).toEqual(Object.keys(commands).sort());
});
