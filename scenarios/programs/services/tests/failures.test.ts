import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scenario } from '../../scenario.ts';
import { orSayWhere } from '../../runtime/endless.ts';
import { inMacrotask } from '../../../engine/run/macrotask.ts';
import { runSeed } from '../../../engine/run/run-seed.ts';
import { services } from '../services.ts';

/** Programs with the expected sentence, place and advice. */
const programs: { readonly [file: string]: readonly [text: string, ...example: string[]] } = {
  'throws.ts': [
    `interface Settings { port: number }

     function read(): Settings {
       throw new Error('no settings');
     }
     read();`,
    'threw: Error: no settings',
    'at read (throws.ts:4)',
    'at <anonymous> (throws.ts:6)',
  ],
  // A finding tells the first four frames.
  'deep.mjs': [
    `import { readFileSync } from 'node:fs';
     const read = (depth) => (depth === 0 ? readFileSync('/no/file') : read(depth - 1));
     read(20);`,
    "threw: Error: ENOENT: no such file or directory, open '/no/file'",
    ...Array<string>(4).fill('at read (deep.mjs:2)'),
  ],
  'exits.mjs': [
    `setTimeout(() => {
       process.exit(3);
     }, 20);`,
    'ended itself with exit code 3.',
    'at <anonymous> (exits.mjs:2)',
  ],
  // Started again, it would end again: it has asked nobody.
  'explains-and-exits.mjs': [
    `console.error('the settings are wrong:\\n  PORT must be a number');
     process.exit(1);`,
    'ended itself with exit code 1.',
    'at <anonymous> (explains-and-exits.mjs:2)',
    'It printed last:',
    '  the settings are wrong:',
    '    PORT must be a number',
  ],
  'asserts-alone.mjs': [
    `import assert from 'node:assert';
     Promise.resolve(1).then((rate) => assert(rate === 2, 'the rate is wrong'));`,
    'failed an assertion: the rate is wrong',
    'at <anonymous> (asserts-alone.mjs:2)',
    'Nothing waited for this assertion.',
    'try: await its promise',
  ],
  'misspelt-host.mjs': [
    `await fetch('http://shpo/');`,
    'threw: TypeError: fetch failed, because of Error: getaddrinfo ENOTFOUND shpo',
    '"shpo" is not a host here; the hosts are shop.',
    'try: connect to shop',
  ],
  'byte-order-mark.mjs': [
    `JSON.parse('\\uFEFF{}');`,
    `threw: SyntaxError: Unexpected token '\uFEFF', "\uFEFF{}" is not valid JSON`,
    'at <anonymous> (byte-order-mark.mjs:1)',
    'This JSON text begins with a byte order mark (BOM), which JSON.parse refuses.',
    String.raw`try: save the file without it, or JSON.parse(text.replace(/^\uFEFF/, ''))`,
  ],
  'windows-lines.mjs': [
    `import net from 'node:net';
     const [, host] = 'HOST=shop\\r\\n'.split('\\n')[0].split('=');
     net.connect(80, host);`,
    'threw: Error: getaddrinfo ENOTFOUND shop\r',
    'at <anonymous> (windows-lines.mjs:3)',
    'This value ends with a carriage return, as each line of a file with Windows line ends does.',
    String.raw`try: text.split(/\r?\n/) where the file is read, or save the file with the line ends of Linux`,
    String.raw`"shop\r" is not a host here; the hosts are shop.`,
  ],
  'stops-serving.mjs': [
    `import { createServer } from 'node:http';
     createServer().listen(8080);
     setTimeout(() => process.exit(), 20);`,
    'ended itself with exit code 0 while it listened on port 8080.',
    'at <anonymous> (stops-serving.mjs:3)',
    'try: restartMs: 1000 for its service, which starts it again as a supervisor would',
  ],
  'rejects.ts': [
    `async function connect(): Promise<void> {
       await null;
       throw new TypeError('fetch failed', { cause: new Error('no route') });
     }
     setTimeout(() => void connect(), 20);`,
    'left a rejection unhandled: TypeError: fetch failed, because of Error: no route',
    'at connect (rejects.ts:3)',
    'Node ends a program that leaves a rejection unhandled.',
    'try: await the promise, or catch it',
  ],
  'environment.mjs': [
    `const { HOME, REDIS_URL } = process.env;
     new URL('/0', REDIS_URL);`,
    'threw: TypeError: Invalid URL',
    'at <anonymous> (environment.mjs:2)',
    'It read variables that are not in its environment: REDIS_URL (environment.mjs:1).',
  ],
  'names-a-variable.mjs': [
    `const { DEBUG, SET_LATER, TOKEN } = process.env;
     process.env.SET_LATER = '1';
     throw new Error('TOKEN and SET_LATER are required');`,
    'threw: Error: TOKEN and SET_LATER are required',
    'at <anonymous> (names-a-variable.mjs:3)',
    'It read variables that are not in its environment: TOKEN (names-a-variable.mjs:1).',
    'try: env: { TOKEN: … } for its service',
  ],
  'prints-a-stack.mjs': [
    `const open = (depth) => (depth > 0 ? open(depth - 1) : new Error('the licence file is missing'));
     console.log(open(8).stack);
     for (let i = 1; i <= 6; i += 1) console.log('closed', i);
     process.stderr.write('bye');
     process.exit(1);`,
    'ended itself with exit code 1.',
    'at <anonymous> (prints-a-stack.mjs:5)',
    'It printed last:',
    '  Error: the licence file is missing',
    '  …',
    ...[3, 4, 5, 6].map((i) => `  closed ${i}`),
    '  bye',
  ],
  'logs-errors-while-it-ends.mjs': [
    `console.log('Error: no licence');
     for (let i = 1; i <= 6; i += 1) console.log('ERROR still open', i);
     process.exit(1);`,
    'ended itself with exit code 1.',
    'at <anonymous> (logs-errors-while-it-ends.mjs:3)',
    'It printed last:',
    '  Error: no licence',
    '  …',
    ...[2, 3, 4, 5, 6].map((i) => `  ERROR still open ${i}`),
  ],
  // As drivers of databases make them.
  'prints-many-fields.mjs': [
    `const fields = Object.fromEntries(Array.from({ length: 300 }, (_, n) => ['field' + n, n]));
     console.log(Object.assign(new Error('no such table'), { severity: 'ERROR' }, fields));
     process.exit(1);`,
    'ended itself with exit code 1.',
    'at <anonymous> (prints-many-fields.mjs:3)',
    'It printed last:',
    '  Error: no such table',
    '  …',
    ...[296, 297, 298].map((n) => `    field${n}: ${n},`),
    '    field299: 299',
    '  }',
  ],
  // As pino does.
  'writes-in-the-background.mjs': [
    `import { write } from 'node:fs';
     write(1, JSON.stringify({ err: { message: 'no licence', stack: 'x'.repeat(600) }, msg: 'cannot start' }), () => {});
     process.exit(1);`,
    'ended itself with exit code 1.',
    'at <anonymous> (writes-in-the-background.mjs:3)',
    'It printed last:',
    '  cannot start: no licence',
  ],
  'logs-in-a-thread.mjs': [
    `import { Worker } from 'node:worker_threads';
     new Worker('require("fs").writeSync(1, "no licence")', { eval: true }).on('exit', () => process.exit(1));`,
    'ended itself with exit code 1.',
    'at <anonymous> (logs-in-a-thread.mjs:2)',
    'It printed last:',
    '  no licence',
  ],
  // Neither a restart nor the variable would help.
  'looks-in-vain.mjs': [
    `import { connect } from 'node:net';
     void process.env.DEBUG;
     connect(27017, 'mongodb').on('error', () => connect(6379).on('error', () => process.exit(1)));`,
    'ended itself with exit code 1.',
    'at <anonymous> (looks-in-vain.mjs:3)',
    '"mongodb" is not a host here; the hosts are shop.',
    'It found nothing that listens at localhost:6379. Each service has its own host; the hosts are shop.',
  ],
  // Its own port is no wrong address, before it listens there or afterwards.
  'dials-itself.mjs': [
    `import { connect, createServer } from 'node:net';
     const refused = (port) => new Promise((resolve) => connect(port).on('error', resolve));
     await refused(80);
     await new Promise((resolve) => createServer().listen(80, function () { this.close(resolve); }));
     await refused(80);
     refused(6379).then(() => process.exit(1));`,
    'ended itself with exit code 1.',
    'at <anonymous> (dials-itself.mjs:6)',
    'It found nothing that listens at localhost:6379. Each service has its own host; the hosts are shop.',
  ],
  'imports.ts': [
    `import { createServer } from 'node:http';
     import nobody from 'nobody-has-this';
     createServer(nobody);`,
    `threw: Error: Cannot find module 'nobody-has-this'\nRequire stack:\n- imports.ts`,
    'at <anonymous> (imports.ts:2)',
    'try: npm install nobody-has-this',
  ],
  'imports-a-part.ts': [
    `import 'nobody-has-this/part';`,
    `threw: Error: Cannot find module 'nobody-has-this/part'\nRequire stack:\n- imports-a-part.ts`,
    'at <anonymous> (imports-a-part.ts:1)',
    'try: npm install nobody-has-this',
  ],
  'imports-an-alias.ts': [
    `import '@app/settings';`,
    `threw: Error: Cannot find module '@app/settings'\nRequire stack:\n- imports-an-alias.ts`,
    'at <anonymous> (imports-an-alias.ts:1)',
    'tsconfig.json looks for @app/settings at src/settings, where there is no such file.',
  ],
  'imports-and-awaits.mjs': [
    `import './not-there.mjs';
     await 1;`,
    `threw: Error: Cannot find module './not-there.mjs'\nRequire stack:\n- imports-and-awaits.mjs`,
    'at import (imports-and-awaits.mjs:1:1)',
  ],
  'syntax.ts': [
    `const a: number = 1;\nconst b = ;`,
    'threw: SyntaxError: Expression expected.',
    'at syntax.ts:2:11',
  ],
  'syntax.cjs': [`let a;\nlet b = ;`, `threw: SyntaxError: Unexpected token ';'`, 'at syntax.cjs:2'],
};

test.each(Object.entries(programs))('%s', async (file, [text, sentence, ...details]) => {
  const from = mkdtempSync(join(tmpdir(), 'failures-'));
  try {
    writeFileSync(join(from, file), text);
    writeFileSync(
      join(from, 'tsconfig.json'),
      '{ "compilerOptions": { "paths": { "@app/*": ["./src/*"] } } }',
    );
    const world = scenario({
      name: 'failing',
      nodes: 1,
      durationMs: 1_000,
      properties: [],
      process: services({ shop: `./${file}` }, { from }),
    });
    const { findings } = await inMacrotask(() => runSeed(world, 1));
    const plain = (line: string) => line.replaceAll(`${from}/`, '');
    expect(findings.map(({ message }) => plain(message).replace(/^\S+ /, ''))).toEqual([sentence]);
    expect(findings[0]!.details?.map(plain) ?? []).toEqual(details);
  } finally {
    rmSync(from, { recursive: true });
  }
});

test.each([
  ['a loop', 'for (let i = 0; ; i += 1) if (i < 0) break;'],
  ['promises without an end', 'for (;;) await null;'],
])('in the thread of a test, %s: stopped, with the line', async (_name, loop) => {
  const from = mkdtempSync(join(tmpdir(), 'endless-'));
  try {
    writeFileSync(join(from, 'loops.mjs'), `async function spin() {\n  ${loop}\n}\nsetTimeout(spin, 20);`);
    const world = scenario({
      name: 'endless',
      nodes: 1,
      durationMs: 1_000,
      properties: [],
      process: services({ shop: './loops.mjs' }, { from }),
    });
    // A run that ends before the loop loads all code, so that only the loop can use up the short patience.
    await inMacrotask(() => runSeed(world, 1, { untilUs: 10_000 }));
    const run = () => orSayWhere((eachSecond) => runSeed(world, 1, { eachSecond }), 250);
    const text = `it loops for ever, or its promises have no end.\n  at spin (${from}/loops.mjs:2)\nLook for a loop`;
    await expect(inMacrotask(run)).rejects.toThrow(text);
  } finally {
    rmSync(from, { recursive: true });
  }
});
