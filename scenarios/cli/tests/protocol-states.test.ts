import { expect, test } from 'vitest';
import { folderWith } from '../../../dev/build/folders.ts';
import { installPackage, runCommand } from './installed-package.test-support.ts';

const folder = folderWith({
  // n1 adopts an old copy of the log, and throws half a second later.
  'logs.ts': `import { protocol, scenario } from 'stormglass';
    const server = protocol<any, never>().process(({ node, clock, timers, transport }) => {
      let log: string[] = [];
      let ticks = 0;
      const later = () => timers.set(0, clock.monotonicUs() + 10_000);
      return {
        start: () => void (node === 0 && later()),
        wake() {
          ticks += 1;
          if (ticks <= 3) transport.send(1, { type: 'append', entry: 'e' + ticks });
          else if (ticks === 10) transport.send(1, { type: 'copy', padding: '.'.repeat(120), entries: ['e1'] });
          else transport.send(1, { type: ticks === 60 ? 'count' : 'tick' });
          later();
        },
        receive(_from, message) {
          if (message.type === 'append') log.push(message.entry);
          if (message.type === 'copy') {
            log = [...message.entries];
            console.log('adopted %d', log.length);
          }
          if (message.type === 'count') throw new Error('too short');
        },
        describe: () => ({ log, ticks }),
      };
    });
    const network = { lossPpm: 0, duplicationPpm: 0, reorderPpm: 0 };
    export default scenario({ name: 'logs', nodes: 2, durationMs: 1_000, network, process: server, properties: [] });`,
  // The backup serves reads, but never gets a write.
  'stale.mjs': `import { linearizable, scenario } from 'stormglass';
    const system = (describe) => ({
      name: 'stale',
      process({ transport }) {
        let value = null;
        return {
          wake() {},
          receive(from, { id, op }) {
            if (op.f === 'write') value = op.value;
            transport.send(from, { id, value });
          },
          describe: describe && (() => describe(value)),
        };
      },
      client: ({ transport }, _, done) => ({
        wake() {},
        invoke: (id, op) => transport.send(op.f === 'write' ? 0 : 1, { id, op }),
        receive: (_from, { id, value }) => done(id, 'ok', value),
      }),
    });
    const operations = [{ f: 'write', value: 7 }, { f: 'read' }].map((op) => ({ waitUs: 1_000, op }));
    const stale = (name, describe) => scenario({
      name, nodes: 2, clients: 1, durationMs: 1_000, network: { lossPpm: 0, duplicationPpm: 0 },
      process: system(describe), workload: { draw: () => ({ mode: 'closed', operations }) },
      properties: [linearizable('cas-register')],
    });
    export const shown = stale('shown', (value) => ({ value }));
    export const broken = stale('broken', (value) => value.field);
    export const silent = stale('silent');`,
});
installPackage(folder);
const replay = async (file: string, name: string, ...more: string[]) => {
  const { out, err } = await runCommand(folder, ['replay', name, '--scenario', file, '--seed', '1', ...more]);
  return out + err;
};
const unwrapped = (text: string) => text.replaceAll(/\s+/g, ' ');

test('a finding shows the step that damaged the state, and ends with all states', async () => {
  const output = unwrapped(await replay('logs.ts', 'logs'));
  expect(output).toMatch(/n1 got copy from n0 \(.*entries \[e1\]\): log \[e1, e2, e3\] → \[e1\]/);
  expect(output).toContain('states n0: log [], ticks 60 n1: down; its last state: log [e1], ticks 0');
  expect(output).not.toMatch(/ticks \d+ →/);
});

test('--changes prints the changes of a host, with what it printed, and --dump its last state', async () => {
  const flags = ['--changes', '--focus', 'n1', '--dump', 'n1', '--print', 'logs.ts:18 log'];
  const output = await replay('logs.ts', 'logs', ...flags);
  expect(output).toContain("log = [ 'e1', 'e2', 'e3' ]");
  const lines = [...output.matchAll(/^ +\d+ +[\d.]+ s {2}(n\d) +(state|value|printed|deliver) +(\S+ \S+)/gm)];
  expect(lines.map((line) => line.slice(1).join(' '))).toEqual([
    'n1 state started: log',
    ...Array<string>(3).fill('n1 state got append'),
    expect.stringMatching(/^n1 value .*logs.ts:18 log$/),
    'n1 printed adopted 1',
    'n1 state got copy',
  ]);
  expect(output).not.toMatch(/^adopted/m);
  expect(unwrapped(output)).toContain('n1 down, boot 1; its last state: ticks 0 log e1');
});

test('--verbose traces whole messages', async () => {
  expect(await replay('logs.ts', 'logs', '--grep', 'copy', '--verbose')).toMatch(
    /deliver .*"entries":\["e1"\]/,
  );
});

test('a stale read shows the state of the server that responded', async () => {
  const output = unwrapped(await replay('stale.mjs', 'shown'));
  expect(output).toMatch(/n0 got .*value null → 7.*n1 sent c0: \S+ its state: value null/);
});

test('a describe() that throws leaves the finding as it is', async () => {
  const output = await replay('stale.mjs', 'broken');
  expect(output).toMatch(/✗ lineariz[^]*n1: describe\(\) threw "Cannot read/);
});

test('--changes says that it needs describe()', async () => {
  expect(unwrapped(await replay('stale.mjs', 'silent', '--changes'))).toMatch(
    /BAD_OPTION.*have describe\(\)/,
  );
});
