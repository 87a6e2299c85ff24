import { expect, test } from 'vitest';
import { runProgram } from '../harness.test-support.ts';
import { oldestNode } from '../program/seen-node.ts';

test('a scenario that names no version sees Node 26.10', async () => {
  const { lines } = await runProgram(`console.log(process.version, typeof WebSocket, typeof Temporal);`);
  expect(lines).toEqual(['v26.10.0 function object']);
});

test('a scenario that names Node 20 sees its names, with the clock of the world in histograms and readline', async () => {
  const { lines } = await runProgram(
    `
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
    console.log(Math.round(histogram.max / 1e8));`,
    { node: oldestNode },
  );
  expect(lines.toSorted()).toEqual(['""', '"a"', '"b"', '2', 'v20.19.0 [ undefined ] false']);
});
