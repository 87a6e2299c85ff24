import { readFileSync } from 'node:fs';
import { join } from 'node:path';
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

test('init raft joins a cluster, finds each port, calls net/rpc, and measures on after a panic', async () => {
  project.write('main.go', readFileSync(join(import.meta.dirname, '_testdata/main.go'), 'utf8'));
  const each = [1, 2, 3].map((id) => `--node 'go run . --id ${id}' --join localhost:900${id}/join`);
  const { out } = await project.run(
    `init raft ${each.join(' ')} --write 'RPC KV.Put {"Key":"$key","Value":"$value","Serial":$serial}' --read 'RPC KV.Get {"Key":"$key"}'`,
  );
  expect(out.replace(/\s+/g, ' ')).toMatch(
    /a write was read back.* bug of the program.* no leader to forward to/,
  );
  const written = readFileSync(join(project.folder, 'stormglass/raft.scenario.mjs'), 'utf8');
  expect(written).toMatch(
    /port: 8001.*port: 6002.*port: 8003.*write: 'HTTP-RPC KV.Put.*join: .*crashes: true/s,
  );
});
