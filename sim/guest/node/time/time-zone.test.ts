import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { scenario } from '../../../../scenarios/author/define.ts';
import { inMacrotask } from '../../../../scenarios/run/macrotask.ts';
import { runSeed } from '../../../../scenarios/run/run-seed.ts';
import { services } from '../../../../scenarios/services/services.ts';

const from = mkdtempSync(join(tmpdir(), 'time-zones-'));
afterAll(() => rmSync(from, { recursive: true }));

writeFileSync(
  join(from, 'dates.mjs'),
  `const fields = ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];
   // Around the changes of clocks in Europe, America and on Lord Howe Island.
   const days = ['2024-03-10', '2024-03-31', '2024-10-05', '2024-10-27', '2024-11-03', '1999-12-31'];
   for (const day of days) for (let hour = 0; hour < 24; hour += 1) {
     const date = new Date(Date.parse(day) + hour * 3_600_000 + 61_001);
     const [year, month, number] = day.split('-').map(Number);
     console.log(String(date), date.getDay(), date.getYear(), date.getTimezoneOffset(), ...fields.map((one) => date['get' + one]()));
     console.log(+new Date(year, month - 1, number, hour, 30), ...fields.map((one) => new Date(date)['set' + one](2)));
   }
   const date = new Date(1_700_000_000_000);
   console.log(date.toDateString(), date.toTimeString(), date.toLocaleString(), date.toLocaleTimeString([], { hour12: false }), date.toLocaleDateString('de'));
   console.log(date.toLocaleString('default', { month: 'long' }), date.toLocaleString('en', { timeZone: 'Asia/Tokyo' }), new Date(date).setYear(99));
   console.log(Intl.DateTimeFormat().resolvedOptions().timeZone, new Intl.DateTimeFormat('en', { timeStyle: 'full' }).format(date), (1234.5).toLocaleString());
   const bad = new Date(NaN);
   console.log(String(bad), bad.toTimeString(), bad.getHours(), bad.getTimezoneOffset(), bad.setHours(1), bad.setFullYear(2020), +new Date(NaN, 1));
   for (const text of [
     '2024', '2024-03', '2024-03-10', '2024-3-10', '2024-03-10T02:30', '2024-03-10t12:30:01.5', '2024-03-10T12:30Z', '2024-03-10T12:30+05:30', '2024-03-10 12:30',
     '2024-03-10 12:30:00 -0800', '2024-03-10 12:30:00+01', '+002024-03-10T12:00', '2024/03/10', '3/10/2024 1:05 PM', '10-Mar-2024', 'March 10, 2024', ' 2024-03-10',
     'Sun, 10 Mar 2024 12:00:00 GMT', 'Mar 10 2024 12:00 EST', 'Mar 10 2024 12:00 (UTC)', 'Mar 10 2024 12:00 (open', 'Sun Mar 10 2024 12:00:00 GMT+0100 (CET)',
     '2024-03-10Z', '2024-03-10T24:00', 'UTC Mar 10 2024', '12:30 10 Mar 2024', '12:30 2020-01-05', '10:00 Jan-5-2020', '3/10/2024 1:05 PM-0300', '1', '0001-01-01T00:00:00', 'soon', '', '2024-13-01', '2024-02-30',
   ]) console.log(text, Date.parse(text), +new Date(text), +new Date({ toString: () => text }));
   process.env.TZ = 'Asia/Kathmandu';
   console.log(String(new Date(1_700_000_000_000)));`,
);

const worldIn = (env: { [name: string]: string }, run = './dates.mjs') =>
  scenario({
    name: 'dates',
    durationMs: 100,
    properties: [],
    process: services({ app: { run, env } }, { from }),
  });

function printedBy(file: string, env: object): string[] {
  const { stdout, stderr } = spawnSync(process.execPath, [file], {
    cwd: from,
    env: { LANG: 'en_US.UTF-8', ...env },
    encoding: 'utf8',
  });
  return (stdout + stderr).trimEnd().split('\n');
}

test.each(['UTC', 'Europe/Berlin', 'America/Los_Angeles', 'Australia/Lord_Howe'])(
  'a service with TZ=%s has the dates of Node in that zone',
  async (TZ) => {
    const lines: string[] = [];
    const listener = { printed: ({ text }: { text?: unknown }) => void lines.push(String(text)) };
    await inMacrotask(() => runSeed(worldIn({ TZ }), 1, { listener }));
    expect(lines).toEqual(printedBy('dates.mjs', { TZ }));
  },
);

test('a TZ that names no zone is refused by name', async () => {
  expect(() => worldIn({ TZ: 'Europe/Atlantis' })).toThrow(
    `TZ of "app" names no time zone; got 'Europe/Atlantis'`,
  );
  writeFileSync(join(from, 'late.mjs'), `process.env.TZ = 'JST-9'; new Date().getHours();`);
  await expect(inMacrotask(() => runSeed(worldIn({}, './late.mjs'), 1))).rejects.toMatchObject({
    code: 'UNSUPPORTED',
    message: expect.stringContaining('The time zone "JST-9" cannot be simulated'),
  });
});

test('the zone and the language of the machine reach no run, in the main thread or in a worker, and they stay as they were', () => {
  writeFileSync(
    join(from, 'host.mjs'),
    `import { Worker, isMainThread } from 'node:worker_threads';
     import { calls, inMacrotask, runSeed, scenario, services } from '${pathToFileURL(resolve('dist/scenarios/index.js')).href}';
     const hour = () => new Date(0).getHours();
     const process = services({ app: './dates.mjs' }, { client: './client.mjs' });
     const world = scenario({ name: 'dates', clients: 1, durationMs: 100, properties: [], process, workload: calls({ ask: () => ({ hour: hour() }) }) });
     const lines = new Set();
     await inMacrotask(() => runSeed(world, 1, { listener: { printed: ({ text }) => void lines.add(text + ' at ' + hour()) } }));
     console.log([...lines].sort().join('\\n'), JSON.stringify(world.plan(1)).match(/"hour":\\d+/)[0]);
     console.log('outside', hour());
     if (isMainThread) new Worker(new URL(import.meta.url));`,
  );
  writeFileSync(join(from, 'client.mjs'), 'export const ask = () => null;');
  const inUtc = printedBy('host.mjs', { TZ: 'UTC' });
  expect(inUtc.filter((line) => line.endsWith('"hour":0'))).toHaveLength(2);
  const inTokyo = printedBy('host.mjs', { TZ: 'Asia/Tokyo', LANG: 'de_DE.UTF-8' });
  expect(inTokyo).toEqual(inUtc.map((line) => line.replace('outside 0', 'outside 9')));
});
