import { test } from 'vitest';
import { needGo } from '../../../scenarios/programs/go/go.test-support.ts';
import { goRaftProject } from './go-raft.test-support.ts';

needGo();
const project = goRaftProject();

test('the Raft in Go passes with the fix of its recipe', async () => {
  project.fix('raft.go', /^\tisUpToDate := .*\n/m);
  await project.init();
  await project.expectToHold('stormglass/raft.scenario.mjs', 4);
});
