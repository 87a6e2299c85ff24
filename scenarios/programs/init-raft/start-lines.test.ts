import { expect, test } from 'vitest';
import { projectWith } from '../files.test-support.ts';
import { Project } from '../project/project.ts';
import { startsOfCompose, startsOfLines } from './start-lines.ts';

const project = () =>
  new Project(
    projectWith({
      'package.json': JSON.stringify({ scripts: { replica: 'tsc && node dist/main.js --id' } }),
      'main.ts': '',
      'gateway.js': '',
      '.env': 'SECRET=hunter2',
      Dockerfile: 'FROM node:20\nENV PORT=80\nCMD ["npm", "run", "replica"]',
      'compose.yml': `
services:
  db: { image: redis }
  gateway: { build: ., command: node gateway.js }
  node_1: { build: ., env_file: .env, environment: { PEER: "node_2:80" } }
  second: { build: ., container_name: node_2, environment: { PEER: "node_1:80" } }`,
    }),
  );

test('a start line is followed through its script to the source', () => {
  expect(startsOfLines(project(), ['PORT=1 npm run replica -- a', 'node gateway.js'])).toMatchObject([
    { host: 'raft-1', run: 'main.ts', args: ['--id', 'a'], env: { PORT: '1' } },
    { host: 'raft-2', run: 'gateway.js' },
  ]);
});

test('a single line may start all replicas', () => {
  expect(startsOfLines(project(), ['node gateway.js 1 & node gateway.js 2']).map(({ args }) => args)).toEqual(
    [['1'], ['2']],
  );
});

test('a line that starts no file is refused', () => {
  expect(() => startsOfLines(project(), ['node missing.js'])).toThrow(
    '--node "node missing.js" starts no file',
  );
});

test('the replicas of a compose file get valid names, and no value of .env', () => {
  expect(startsOfCompose(project(), ['compose.yml'])).toEqual([
    {
      host: 'node-1',
      run: 'main.ts',
      args: ['--id'],
      env: { PORT: '80', PEER: 'node-2:80' },
      envFiles: ['.env'],
    },
    {
      host: 'node-2',
      run: 'main.ts',
      args: ['--id'],
      env: { PORT: '80', PEER: 'node-1:80' },
      envFiles: [],
    },
  ]);
});
