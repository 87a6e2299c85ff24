/** Mistakes in the example Raft whose seeds passed in release 0.7.0, under the scenario of that release. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { raftProject } from './own-raft.test-support.ts';

const project = raftProject();
const inOneLine = (text: string) => text.replaceAll(/\s+/g, ' ');
let mended = '';

beforeAll(() => {
  const released = join(import.meta.dirname, '../../released/10affc59/raft/stormglass/raft.scenario.ts.txt');
  project.write('stormglass/raft.scenario.ts', readFileSync(released, 'utf8'));
  project.mend();
  mended = readFileSync(join(project.folder, 'stormglass/raft.ts'), 'utf8');
});

function plant(right: string, wrong: string): void {
  expect(mended).toContain(right);
  project.write('stormglass/raft.ts', mended.replace(right, wrong));
}

test('figure 8 fails in a second run, which the repro and the seed both replay', async () => {
  plant('if (termAt(onMajority) === state.term) commitUpTo', 'commitUpTo');
  const { code, out } = await project.run('run --seed 2 --no-shrink');
  expect(inOneLine(out)).toMatch(
    /✗ state-machine-safety .* This is a second run of the seed.* hash b115b0ea3473/,
  );
  expect(code).toBe(1);
  for (const what of ['stormglass-out/my-raft-2.json', 'my-raft --seed 2'])
    expect(await project.run(`replay ${what}`)).toMatchObject({
      code: 1,
      out: expect.stringContaining('at 3.576 s'),
    });
});

test('a leader without a majority is a warning, which a replay of the seed shows', async () => {
  plant("role !== 'candidate' || state.term !== term", "role !== 'candidate'");
  const { code, out } = await project.run('replay my-raft --seed 1');
  expect(inOneLine(out)).toContain('Near miss: raft-2 became leader of term 26 without a majority');
  expect(code).toBe(0);
});
