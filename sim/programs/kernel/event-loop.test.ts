import { describe, expect, test } from 'vitest';
import { folderWith, runHosts } from '../harness.test-support.ts';
import { expectSameAsNode, outputsOf } from '../same-as-node.test-support.ts';

test('ticks, promises, immediates and timers', () =>
  expectSameAsNode(`
    import { stat } from 'node:fs';
    // Only after I/O does Node promise this order, however busy its machine is.
    stat('.', () => {
      setTimeout(() => console.log('timeout'));
      setImmediate(() => console.log('immediate'));
      Promise.resolve().then(() => console.log('promise'));
      process.nextTick(() => console.log('tick'));
    });
    console.log('first');`));

test('at the top of a module, promises run before ticks, as on Node 26.10', async () => {
  const { simulated } = await outputsOf(`
    process.nextTick(() => console.log('tick'));
    Promise.resolve().then(() => console.log('promise'));`);
  expect(simulated).toEqual(['promise', 'tick']);
});

/** The output of a program, and its error, for each seed from 1 on. */
async function runsOf(text: string, seeds = 40): Promise<{ lines: string; error: string | undefined }[]> {
  const folder = folderWith({ 'program.mjs': text });
  const runs = [];
  for (let seed = 1; seed <= seeds; seed += 1) {
    const { lines, error } = await runHosts(
      folder,
      { program: 'program.mjs' },
      { seed, durationMs: 500, mayFail: true },
    );
    runs.push({ lines: lines.join(' '), error: error?.toString() });
  }
  return runs;
}

describe('callbacks run in every order that Node allows, and in no other:', () => {
  const cases: { readonly [what: string]: readonly [text: string, ...orders: string[]] } = {
    'a timer and an immediate of the first module, either way': [
      `setTimeout(() => console.log('timer'), 0); setImmediate(() => console.log('immediate'));`,
      ...['immediate timer', 'timer immediate'],
    ],
    'the same two in the callback of a file: the immediate first': [
      `import { stat } from 'node:fs';
       stat('/', () => {
         setTimeout(() => console.log('timer'), 0);
         setImmediate(() => console.log('immediate'));
       });`,
      'immediate timer',
    ],
    'two files that are read, either way': [
      `import { stat } from 'node:fs';
       stat('/', () => console.log('a'));
       stat('/', () => console.log('b'));`,
      ...['a b', 'b a'],
    ],
    'timers of one duration, as they were set': [
      `for (const name of 'abc') setTimeout(() => { console.log(name); Promise.resolve().then(() => console.log(name + name)); }, 3);`,
      'a aa b bb c cc',
    ],
    'an immediate before what comes in after it was set': [
      `import { connect, createServer } from 'node:net';
       const server = createServer((socket) => socket.on('data', () => socket.write('answer'))).listen(0, () => {
         const client = connect(server.address().port);
         client.once('data', () => {
           client.write('again');
           setImmediate(() => console.log('immediate'));
           client.once('data', () => console.log('answer'));
         });
         client.write('question');
       });`,
      'immediate answer',
    ],
  };
  test.each(Object.entries(cases))('%s', async (_what, [text, ...orders]) => {
    const runs = await runsOf(text);
    expect(runs.filter(({ error }) => error !== undefined)).toEqual([]);
    expect([...new Set(runs.map(({ lines }) => lines))].sort()).toEqual(orders);
  });
});

describe('a program that depends on the order of two messages', () => {
  /** The server sends a price, and then a new one: on two connections, or on one. */
  const program = (connections: number): string => `
    import { connect, createServer } from 'node:net';
    let price = 0;
    const sockets = [];
    const server = createServer((socket) => {
      if (sockets.push(socket) < ${connections}) return;
      sockets.at(0).write('1 ');
      sockets.at(-1).write('2 ');
      setTimeout(() => { if (price !== 2) throw new Error('the price is old'); }, 100);
    });
    server.listen(0, () => {
      for (let i = 0; i < ${connections}; i += 1)
        connect(server.address().port).on('data', (text) => {
          for (const one of String(text).trim().split(' ')) price = Number(one);
        });
    });`;

  test('fails within a few seeds if they use two connections', async () => {
    const runs = await runsOf(program(2), 10);
    expect(runs.map(({ error }) => error).join()).toContain('Error: the price is old');
  });

  test('never fails if they use one', async () => {
    const runs = await runsOf(program(1));
    expect(runs.filter(({ error }) => error !== undefined)).toEqual([]);
  });
});
