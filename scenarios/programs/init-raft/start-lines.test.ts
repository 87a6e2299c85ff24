import { expect, test } from 'vitest';
import { projectWith } from '../../../dev/build/folders.ts';
import { Project } from '../project/project.ts';
import { clusterOfLines } from './start-lines.ts';

function replicasOf(...lines: string[]) {
  const scripts = { replica: 'tsc && node dist/main.js --id' };
  const folder = projectWith({
    'package.json': JSON.stringify({ scripts }),
    'main.ts': '',
    'gateway.js': '',
  });
  return clusterOfLines(new Project(folder), lines).replicas;
}

test('a start line is followed through its script to the source', () => {
  expect(replicasOf('PORT=1 npm run replica -- a', 'node gateway.js')).toMatchObject([
    { host: 'raft-1', run: 'main.ts', args: ['--id', 'a'], env: { PORT: '1' } },
    { host: 'raft-2', run: 'gateway.js' },
  ]);
});

test('a single line may start all replicas', () => {
  expect(replicasOf('node gateway.js 1 & node gateway.js 2').map(({ args }) => args)).toEqual([['1'], ['2']]);
});

test('a line that starts no file is refused', () => {
  expect(() => replicasOf('node missing.js')).toThrow('--node "node missing.js" starts no file');
});
