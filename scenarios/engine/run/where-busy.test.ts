import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { whereBusy } from './where-busy.ts';

const loops = {
  'a loop': `function spin() {
    for (let n = 0; n < 1; n = (n + 1) % 1);
  }
  begin(); spin();`,
  'promises without end': `async function spin() {
    for (;;) await null;
  }
  begin(); spin();`,
};

test.each(Object.entries(loops))('the line of %s is found while the thread is busy', async (_, text) => {
  const folder = mkdtempSync(join(tmpdir(), 'busy-'));
  const file = join(folder, 'loop.cjs');
  writeFileSync(
    file,
    `const begin = () => require('worker_threads').parentPort.postMessage('now');\n${text}`,
  );
  const worker = new Worker(file);
  try {
    await new Promise((resolve) => worker.once('message', resolve));
    // Each time the thread is somewhere else, often between two promises.
    for (let i = 0; i < 20; i += 1) expect((await whereBusy(worker))[0]).toBe(`at spin (${file}:3)`);
  } finally {
    await worker.terminate();
    rmSync(folder, { recursive: true });
  }
});
