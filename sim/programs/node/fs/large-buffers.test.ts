import { expect, test } from 'vitest';
import { projectWith, runHosts } from '../../harness.test-support.ts';

const BYTES = 5 << 20;

test('a program finds nothing of an earlier one in a large buffer', async () => {
  const folder = projectWith({
    'table.dat': 'x'.repeat(BYTES),
    'program.cjs': `const fs = require('node:fs');
      const table = (globalThis.table = Buffer.alloc(${BYTES}));
      console.log(table.equals(new Uint8Array(${BYTES})), table.buffer.mark, table.buffer.byteLength);
      fs.readSync(fs.openSync('table.dat'), table, 0, ${BYTES}, 0);
      const other = Buffer.alloc(${BYTES});
      console.log(other.includes('x'), table.toString('latin1', ${BYTES - 2}), Buffer.alloc(${BYTES}, 7)[9]);
      table.buffer.mark = table[0] = 1;`,
  });
  const hosts = { one: 'program.cjs', two: 'program.cjs' };
  const [first, second] = [await runHosts(folder, hosts), await runHosts(folder, hosts)];
  const lines = [`true undefined ${BYTES}`, 'false xx 7'];
  expect(first.lines).toEqual([...lines, ...lines]);
  expect([second.lines, second.hash]).toEqual([first.lines, first.hash]);
});

test('what a child has written of a large file arrives after its end', async () => {
  const folder = projectWith({
    'table.dat': 'x'.repeat(BYTES),
    'child.cjs': `process.stdout.write(require('node:fs').readFileSync('table.dat').subarray(0, 100_000));`,
    'program.cjs': `const child = require('node:child_process').spawn('node', ['child.cjs']);
      child.on('exit', () => Buffer.alloc(${BYTES}));
      require('node:stream/consumers').text(child.stdout).then((text) => console.log(text === 'x'.repeat(100_000)));`,
  });
  expect((await runHosts(folder, { program: 'program.cjs' })).lines).toEqual(['true']);
});
