import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import type { Note } from '../../../backends/index.ts';
import { atMostOnce, checkNotes, property } from '../../../backends/index.ts';
import { folderWithNotes, head, noting, resultOf } from './noting.test-support.ts';

async function notesOf(programs: { readonly [file: string]: string }): Promise<readonly Note[]> {
  const all: Note[] = [];
  const { findings } = await resultOf(
    noting(programs, [checkNotes('all', { each: (note) => all.push(note) })]),
  );
  expect(findings).toEqual([]);
  return all;
}

test('services, clients, child processes and threads can record', async () => {
  const notes = await notesOf({
    'a.js': `import { fork } from 'node:child_process'; import { Worker } from 'node:worker_threads';
      record('service'); fork('./other.js', ['child']); new Worker('./other.js', { argv: ['thread'] });`,
    'other.js': `record(process.argv[2]);`,
    'client.js': `record('client'); export const call = () => {};`,
  });
  expect([...new Set(notes.map(({ name }) => name))].sort()).toEqual([
    'child',
    'client',
    'service',
    'thread',
  ]);
  expect(new Set(notes.map(({ process }) => process)).size).toBe(notes.length);
});

test('no value breaks the program, and later changes do not reach a note', async () => {
  const notes = await notesOf({
    'a.js': `const loop = { n: 1 }; loop.self = loop;
      const { proxy, revoke } = Proxy.revocable({}, {}); revoke();
      let wide = [1]; for (let i = 0; i < 7; i++) wide = Array(50).fill(wide);
      record('odd', { loop, big: 7n, get bad() { throw new Error('no'); }, proxy, at: new Date(0), set: new Set([1]),
        error: new RangeError('far'), nan: NaN, none: undefined, f() {}, json: { toJSON() { throw 1; } } });
      loop.n = 2;
      record(Object.create(null), 7); record('wide', { wide }); record();`,
  });
  expect(notes[0]!.fields).toEqual({
    loop: { n: 1, self: '[circular]' },
    big: '7',
    bad: '[unreadable]',
    proxy: '[unreadable]',
    at: '1970-01-01T00:00:00.000Z',
    set: [1],
    error: 'RangeError: far',
    nan: 'NaN',
    json: '[unreadable]',
  });
  expect(notes.map(({ name }) => name)).toEqual(['odd', '[unreadable]', 'wide', 'undefined']);
  expect(notes[1]!.fields).toEqual({ value: 7 });
});

test('a bundle records in the simulation, and does nothing on Node', async () => {
  const from = folderWithNotes({
    'main.js': `${head} record('done', { get job() { console.log('read'); return 1; } }); sometimes('x');`,
  });
  const [bundle] = buildSync({
    entryPoints: [join(from, 'main.js')],
    bundle: true,
    minify: true,
    platform: 'node',
    write: false,
  }).outputFiles;
  expect(execFileSync(process.execPath, { input: bundle!.text, encoding: 'utf8' })).toBe('');
  const notes = await notesOf({ 'a.js': `import './bundle.cjs';`, 'bundle.cjs': bundle!.text });
  expect(notes.map(({ fields }) => fields)).toEqual([{ job: 1 }]);
});

test('a timeline shows notes with their lines', async () => {
  const program = `record('done', { job: 7 });
    await sleep(10); sometimes('it came again');
    record('done', { job: '7' });`;
  const { timeline } = await resultOf(noting({ 'a.js': program }, [atMostOnce()]), true);
  expect(timeline!.filter(({ text }) => /^re/.test(text)).map(({ text, place }) => [text, place])).toEqual([
    ['recorded done: job 7', 'a.js:1'],
    ['reached: it came again', 'a.js:2'],
    ['recorded done: job 7', 'a.js:3'],
  ]);
});

test('a sometimes() is known although it never runs', async () => {
  const heard: string[] = [];
  const listener = property('hears', {
    start: () => 0,
    on: { sometimes: (_, { text, isReached }) => heard.push(`${text}: ${isReached}`) },
  });
  const program = `import './compiled.cjs';
    // sometimes('a comment')
    if (process.env.NEVER) sometimes('it\\'s never run');
    for (const n of [0, 0, undefined]) sometimes('is ' + 'false', n);
    sometimes('is true', 1);`;
  const compiled = 'exports.f = (notes) => (0, notes.sometimes)("compiled", true);';
  await resultOf(noting({ 'a.js': program, 'compiled.cjs': compiled }, [listener]));
  expect(heard.sort()).toEqual([
    'compiled: false',
    'is false: false',
    'is true: false',
    'is true: true',
    "it's never run: false",
  ]);
});
