import { expect, test } from 'vitest';
import { folderWith } from '../../../dev/build/folders.ts';
import { Project } from '../project/project.ts';
import { services, type Service } from '../services/services.ts';
import { clusterOfLines } from './start-lines.ts';

function startOf(line: string) {
  const files = ['main.go', 'raft.go', 'cmd/kv/main.go', 'web/main.go', 'web/index.js'].map((name) => [
    name,
    'package main',
  ]);
  const folder = folderWith({ 'go.mod': 'module example.com/app\n', ...Object.fromEntries(files) });
  const [{ run, goBuild, goFolder, args, env } = expect.unreachable()] = clusterOfLines(new Project(folder), [
    line,
  ]).replicas;
  return { run, goBuild, goFolder, args, env };
}

test.each([
  ['go run ./cmd/kv --id 1', { run: 'cmd/kv', args: ['--id', '1'], goBuild: undefined }],
  ['ID=1 go run .', { run: '.', args: [], env: { ID: '1' } }],
  ['go run main.go raft.go 1', { run: 'main.go', goBuild: ['raft.go'], args: ['1'] }],
  ['go run *.go -id 1', { run: '.', args: ['-id', '1'] }],
  [
    'go run -race -tags a,b example.com/app/cmd/kv x.go',
    { run: 'cmd/kv', goBuild: ['-tags=a,b'], args: ['x.go'] },
  ],
  ['go run ./web', { run: 'web', goBuild: [] }],
  ['cd cmd && go run ./kv/', { run: 'cmd/kv', goFolder: 'cmd' }],
  ['go -C cmd/kv run .', { run: 'cmd/kv', goBuild: undefined }],
])('reads %s', (line, start) => {
  expect(startOf(line)).toMatchObject(start);
});

test.each(['./kv --id 1', 'go build .'])('advises go run in place of %s', (line) => {
  expect(() => startOf(line)).toThrow('starts no file of this project with go run or Node');
});

test('a package that is not there is named', () => {
  expect(() => startOf('go run ./cmd/other')).toThrow('the project has no Go files at cmd/other');
});

test('a folder with both languages needs a choice', () => {
  const from = folderWith({ 'web/main.go': 'package main', 'web/index.js': '', 'api/index.js': '' });
  const isInGo = (service: Service): boolean => services({ service }, { from }).goFolders !== undefined;
  expect(() => isInGo({ run: './web' })).toThrow('the Go program in that folder or the script web/index.js');
  expect([isInGo({ run: 'web/index.js' }), isInGo({ run: './web', goBuild: [] })]).toEqual([false, true]);
  expect(() => isInGo({ run: './api', goBuild: [] })).toThrow('there is no Go program ./api');
  expect(() => isInGo({ run: './web/main.go', exports: true })).toThrow('exports works only for Node');
});
