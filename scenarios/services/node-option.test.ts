import { expect, test } from 'vitest';
import { nodeOption } from './node-option.ts';
import { outputsOf } from './same-as-node.test-support.ts';

test.each([
  [undefined, '20.19.0'],
  [20, '20.19.0'],
  [22, '22.12.0'],
  ['v22.14', '22.14.0'],
  [23, '23.0.0'],
  ['24.3.1', '24.3.1'],
  [24, '24.11.0'],
])('node: %j is Node %s', (given, version) => {
  expect(nodeOption(given, '24.4.0').version).toBe(version);
});

test.each([
  [26, 'the programs are to see Node 26, but Stormglass runs on Node 24.4.0'],
  ['24.5', 'the programs are to see Node 24.5, but'],
  [18, 'programs cannot see Node 18; the oldest version is 20'],
  [22.1, 'node must be a version of Node; got 22.1'],
  ['lts', "node must be a version of Node; got 'lts'"],
])('node: %j is refused', (given, message) => {
  expect(() => nodeOption(given, '24.4.0')).toThrow(message);
});

test('a scenario that names no version sees Node 20.19, with the clock of the world in histograms and readline', async () => {
  const { simulated } = await outputsOf(`
    import crypto from 'node:crypto'; import fs from 'node:fs'; import hooks from 'node:perf_hooks'; import util from 'node:util'; import zlib from 'node:zlib';
    import { createInterface } from 'node:readline'; import { PassThrough } from 'node:stream'; import { setTimeout as sleep } from 'node:timers/promises';
    const newer = [fs.glob, fs.promises.glob, crypto.randomUUIDv7, util.debounce, zlib.ZipFile, zlib.zstdCompress, ...['WebSocket', 'navigator', 'Temporal', 'localStorage'].map((name) => globalThis[name])];
    console.log(process.version, [...new Set(newer)], 'WebSocket' in globalThis);
    const histogram = hooks.createHistogram();
    const input = new PassThrough();
    createInterface({ input }).on('line', (line) => console.log(JSON.stringify(line)));
    histogram.recordDelta();
    input.write('a\\r');
    await sleep(200);
    histogram.recordDelta();
    input.end('\\nb');
    console.log(Math.round(histogram.max / 1e8));`);
  expect(simulated.toSorted()).toEqual(['""', '"a"', '"b"', '2', 'v20.19.0 [ undefined ] false']);
});
