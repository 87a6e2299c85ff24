/** Whatever a real Redis or Sentinel offers by name is simulated, or refused by that name. */
import { execFileSync, spawn } from 'node:child_process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { waitMs } from '../../../../dev/build/time-limits.ts';
import { folderWith } from '../../harness.test-support.ts';
import { commandsOf } from '../sentinel/commands.ts';
import type { Commands } from './command.ts';
import { commands } from './commands/index.ts';
import { bothServers, missing } from './testing/both-servers.test-support.ts';
import { freePort } from './testing/free-port.test-support.ts';
import { answersOf } from './testing/raw-client.test-support.ts';

if (missing !== null) process.stderr.write(`${missing}\n`);

const servers = bothServers();

async function namesFrom(port: number, ...words: readonly string[]): Promise<string[]> {
  const [answer = ''] = await answersOf(port, [words]);
  return answer.split('\r\n').filter((line) => /^[a-z]/.test(line));
}

/** A command that is refused as a whole needs no subcommands. */
function unknownTo(ours: Commands, port: number): string[] {
  const printed = execFileSync('redis-cli', ['-p', `${port}`, 'COMMAND', 'LIST'], { encoding: 'utf8' });
  const names = printed.trim().split('\n');
  expect(names).toContain('ping');
  const isKnown = (name: string, family = ours[name.split('|')[0]!]): boolean =>
    name in ours || (family !== undefined && family.hasSubcommands !== true);
  return names.filter((name) => !isKnown(name));
}

test.skipIf(missing !== null)('no command of Redis is unknown', () => {
  expect(unknownTo(commands, servers.real().port)).toEqual([]);
});

test.skipIf(missing !== null)('no command of Sentinel is unknown', async () => {
  const port = await freePort();
  const cwd = folderWith({ 'sentinel.conf': `bind 127.0.0.1\nport ${port}\n` });
  const real = spawn('redis-server', ['sentinel.conf', '--sentinel'], { cwd, stdio: 'ignore' });
  onTestFinished(() => void real.kill('SIGKILL'));
  await vi.waitFor(() => execFileSync('redis-cli', ['-p', `${port}`, 'PING'], { stdio: 'ignore' }), waitMs);
  expect(
    unknownTo(
      commandsOf(() => null!),
      port,
    ),
  ).toEqual([]);
});

test.skipIf(missing !== null)('no function of Lua is missing', async () => {
  const script = `local names = {}
    for name, value in pairs(_G) do
      if type(value) == 'function' then names[#names + 1] = name end
      if type(value) == 'table' and name ~= '_G' then
        for inner, one in pairs(value) do
          if type(one) == 'function' then names[#names + 1] = name .. '.' .. inner end
        end
      end
    end
    return names`;
  const ours = await namesFrom(servers.ourPort(), 'EVAL', script, '0');
  const real = await namesFrom(servers.real().port, 'EVAL', script, '0');
  expect(real).toContain('math.floor');
  expect(real.filter((name) => !ours.includes(name))).toEqual([]);
});
