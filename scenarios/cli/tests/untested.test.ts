/** Commands do not pass programs that they have not tested. */
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageWith } from '../../../dev/build/folders.ts';
import { installPackage, program, runNode } from './installed-package.test-support.ts';

const files = {
  'package.json': '{ "type": "module" }',
  'box.mjs': `import { createServer } from 'node:http';
    import { record } from 'stormglass/notes';
    let stored = 0;
    createServer((request, response) => {
      if (request.method === 'POST') record('committing', { stored: ++stored });
      response.end(String(stored));
    }).listen(80);`,
  'client.mjs': `import assert from 'node:assert';
    export const store = async () => (await fetch('http://box/', { method: 'POST' })).text();
    export const isKept = async () => assert.equal(await (await fetch('http://box/')).text(), '1');`,
  'exact.mjs': `import { atEnd, calls, exactly, scenario, services } from 'stormglass';
    const on = (name, event) => exactly(
      scenario({ name, durationMs: 1_000, process: services({ box: './box.mjs' }, { client: './client.mjs' }),
        workload: calls({ store: {} }), properties: [atEnd('isKept')] }),
      { servers: 1, untilMs: 1_000, healMs: { quorum: 0, all: 30_000 },
        faults: [{ atMs: 0, on: { ...event, afterMs: 100 }, fault: 'crash', forMs: 100 }],
        operations: [{ atMs: 100, client: 'client-1', op: { f: 'store' } }] });
    export const right = on('right', { event: 'note', name: 'committing' });
    export const wrong = on('wrong', { event: 'note', name: 'comitting' });`,
  'replica.mjs': `import { syncReplica } from 'stormglass/notes';
    const options = {};
    export const edit = syncReplica({ open: () => options.emitter.on('change'), edit() {}, state: () => [] });`,
  'sync.mjs': `import { calls, converges, scenario, services, slowLinks } from 'stormglass';
    export default scenario({ name: 'sync', durationMs: 5_000, faults: [slowLinks()],
      process: services({ box: './box.mjs' }, { client: './replica.mjs' }),
      workload: calls({ edit: ({ calls, client }) => ({ id: 'op' + client + '-' + calls }) }, { thinkMs: [100, 500] }),
      properties: [converges({ settleMs: 1_000 })] });`,
  'leaders.mjs': `import { property, scenario } from 'stormglass';
    export default scenario({ name: 'leaders', nodes: 2, durationMs: 100,
      process: ({ emit }) => ({ start: () => emit({ kind: 'leader' }), receive() {}, wake() {} }),
      properties: [property('one-leader', { scope: 'world', start: () => 0,
        on: { leader: (count, _, fail) => (count > 0 ? fail('Two servers lead.') : 1) } })] });`,
};

function newProject(): {
  project: string;
  run: (line: string) => { code: number | null; text: string };
} {
  const project = packageWith(files);
  installPackage(project);
  const run = (line: string) => {
    const { code, out, err } = runNode(project, [program, ...line.split(' ')]);
    return { code, text: (out + err).replaceAll(/\s+/g, ' ') };
  };
  return { project, run };
}

test('a fault of exactly() can wait for one note, and fails the campaign if that never comes', () => {
  const { project, run } = newProject();
  expect(run('run right --scenario exact.mjs --seeds 1 --no-shrink').code).toBe(1);
  const wrong = run('run wrong --scenario exact.mjs --seeds 2');
  expect(wrong.code).toBe(4);
  expect(wrong.text).toMatch(/"comitting"\) of exactly\(\) never struck.*these notes: committing/);
  writeFileSync(join(project, 'unknown.mjs'), files['exact.mjs'].replace("event: 'note', name:", 'event:'));
  const unknown = run('run --scenario unknown.mjs');
  expect([unknown.code, unknown.text]).toEqual([2, expect.stringContaining('no event "committing"')]);
});

test('an open() that always throws ends the campaign after one seed, with its line', () => {
  const { code, text } = newProject().run('run --scenario sync.mjs --seeds 10');
  expect(code).toBe(4);
  expect(text).toMatch(/reading 'on'\) at replica\.mjs:3.*1 of 10 runs done.*calls 0 succeeded/);
});

test('a repro does not pass because its property has gone deaf', () => {
  const { project, run } = newProject();
  expect(run('run --scenario leaders.mjs --seeds 1 --no-shrink').code).toBe(1);
  writeFileSync(
    join(project, 'leaders.mjs'),
    files['leaders.mjs'].replace("kind: 'leader'", "kind: 'leads'"),
  );
  const { code, text } = run('replay stormglass-out/leaders-1.json');
  expect([code, text]).toEqual([4, expect.stringContaining('Its handler for leader never ran')]);
  for (const command of ['run', 'replay leaders']) {
    const one = run(`${command} --scenario leaders.mjs --seed 1`);
    expect([one.code, one.text]).toEqual([0, expect.stringContaining('not checked')]);
  }
});

test('a folder has no verdict while its campaign is unfinished', () => {
  const { project, run } = newProject();
  const all = 'run leader-crash --seeds 1 --out out --reporter terminal,junit,markdown,sarif,html';
  expect(run(all).code).toBe(0);
  expect(existsSync(join(project, 'out/unfinished.txt'))).toBe(false);
  // This scenario looks at the folder while its campaign runs.
  const looking = `import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
    import { scenario } from 'stormglass';
    mkdirSync('killed', { recursive: true });
    const look = () => readdirSync('out').forEach((name) => writeFileSync('killed/' + name, ''));
    export default scenario({ name: 'looks', nodes: 1, durationMs: 1, properties: [],
      process: ({ emit }) => ({ start: () => void (look(), emit({ kind: 'looked' })), receive() {}, wake() {} }) });`;
  writeFileSync(join(project, 'looks.mjs'), looking);
  run('run --scenario looks.mjs --seed 1 --out out --no-shrink');
  expect(readdirSync(join(project, 'killed')).sort()).toEqual(['runs', 'unfinished.txt']);
  const { code, text } = run('report killed');
  expect([code, text]).toEqual([2, expect.stringContaining('RESULT_UNFINISHED')]);
});

test('an earlier pass does not stand for scenarios that no longer load', () => {
  const { project, run } = newProject();
  expect(run('run leader-crash --seeds 1 --out out --reporter terminal,junit').code).toBe(0);
  writeFileSync(join(project, 'broken.mjs'), 'throw new Error("broken");');
  expect(run('run --scenario broken.mjs --out out --reporter terminal,junit').code).toBe(2);
  expect(readdirSync(join(project, 'out'))).toEqual(['unfinished.txt']);
});
