import { expect, test } from 'vitest';
import type { Fault } from '../../../faults/faults.ts';
import { diskStall, readError, writeError } from '../../../faults/nemesis/disk-io.ts';
import { runProgram } from '../../harness.test-support.ts';

const reads = [
  `fs.readFileSync('/data/a', 'utf8')`,
  `promisify(fs.readFile)('/data/a')`,
  `fs.promises.readFile('/data/a')`,
  `fs.createReadStream('/data/a').toArray()`,
];
const writes = [
  `fs.writeFileSync('/data/b', 'some text', { flush: true })`,
  `fs.writeFileSync('/data/a', 'over', { flag: 'r+' })`,
  `promisify(fs.appendFile)('/data/a', 'some text')`,
  `fs.promises.copyFile('/data/a', '/data/b')`,
  `finished(fs.createWriteStream('/data/b').end('some text'))`,
];

/** Makes a call twice during a fault that lasts from 1 s to 3 s, and once after it. */
async function outcomes(fault: Fault, call: string): Promise<readonly string[]> {
  const program = `
    import fs from 'node:fs';
    import { finished } from 'node:stream/promises';
    import { promisify } from 'node:util';
    fs.writeFileSync('/data/a', 'content');
    const tried = async () => {
      const outcome = await (async () => ${call})().then(() => 'ok', ({ code }) => code);
      console.log(outcome, Math.round(process.uptime()));
    };
    setTimeout(() => tried().then(tried), 2_000);
    setTimeout(tried, 5_000);`;
  const faults = [{ fault, hosts: ['program'], atMs: 1_000, forMs: 2_000, args: { restarts: 0 } }];
  return (await runProgram(program, { faults, isRecorded: true })).lines;
}

test.each(reads)('%s fails with reads', async (call) => {
  expect(await outcomes(readError, call)).toEqual(['EIO 2', 'EIO 2', 'ok 5']);
});

test.each(writes)('%s fails with writes', async (call) => {
  expect(await outcomes(writeError, call)).toEqual(['EIO 2', 'EIO 2', 'ok 5']);
});

test.each([...reads, ...writes])('%s hangs until a stall ends, and no longer', async (call) => {
  expect(await outcomes(diskStall, call)).toEqual(['ok 3', 'ok 3', 'ok 5']);
});

test('a recorded write does not fail with reads', async () => {
  expect(await outcomes(readError, `fs.appendFileSync('/data/a', 'x')`)).toEqual(['ok 2', 'ok 2', 'ok 5']);
});
