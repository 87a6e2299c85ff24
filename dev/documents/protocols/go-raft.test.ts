import { expect, test } from 'vitest';
import { needGo } from '../../../scenarios/programs/go/go.test-support.ts';
import { goRaftProject } from './go-raft.test-support.ts';

needGo();
const project = goRaftProject();

test('the recipe goes from init raft to a line of Go, and its repro is the same run', async () => {
  await project.init();
  const { code, out } = await project.run(`${project.command} --workers 1`);
  // Another version of Go gives other runs, so only the form of the finding is compared.
  const [, seed] = /^✗ \S+ — raft, seed (\d+)/m.exec(out) ?? [];
  expect(out.replace(/\s+/g, ' ')).toMatch(/broke a rule of Raft when it granted .* raft\.go:108 /);
  project.expectPrinted(`npx stormglass ${project.command}`, out);
  expect(code).toBe(1);
  await project.expectToReplay(`raft-${seed}.json`);
});
