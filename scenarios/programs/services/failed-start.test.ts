import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith } from '../../../sim/programs/harness.test-support.ts';
import { InputError } from '../../engine/input/input-error.ts';
import { inMacrotask, recorded, scenario, services } from '../../backends/index.ts';
import { failedStart, neverReady } from './failed-start.ts';

const exit = 'api failed: exit code 1';
const printed = (...lines: string[]) => [
  'at main (a.js:3)',
  'It printed last:',
  ...lines.map((one) => `  ${one}`),
];
const lacking = 'It read variables that are not in its environment: TOKEN (a.js:1).';

test.each([
  ['api failed: bad settings:\n  TOKEN is empty', ['at a.js:3'], 'api failed: bad settings: TOKEN is empty'],
  [exit, printed('starting', 'Error: no licence', '…', 'ERROR still open'), 'Error: no licence'],
  [exit, printed('TOKEN is required', 'bye'), 'TOKEN is required'],
  [exit, printed('Invalid settings:', '- TOKEN'), 'Invalid settings: - TOKEN'],
  [exit, printed('Loading required plugins', 'Connection refused'), 'Connection refused'],
  [
    exit,
    printed('{"msg":"boot failed","err":{"message":"no licence","stack":"Error: no\\n'),
    'boot failed: no licence',
  ],
  [exit, ['at a.js:3', lacking], lacking],
  [exit, ['at a.js:3'], exit],
])('the first line is the cause: %j %j', (message, details, cause) => {
  const error = failedStart(message, details);
  expect([error.code, error.message.split('\n')[0]]).toEqual(['BAD_START', cause]);
});

test('so it is if the program has ended without an error', () => {
  const { message } = neverReady(
    'api did not listen. It printed last: "starting" "could not start: no licence"',
  );
  expect(message.split('\n')[0]).toBe('could not start: no licence');
});

test('a text of several lines becomes one line of an error, without escapes', () => {
  const { problem } = new InputError('BAD_START', 'bad settings:\r\n\tTOKEN', ['first\n\nsecond']);
  expect(problem).toMatchObject({ message: 'bad settings: TOKEN', next: ['first second'] });
});

test('a program that does not start is no fault of the recording', async () => {
  const entry = {
    startedDateTime: '2026-01-01T00:00:00Z',
    request: { method: 'GET', url: 'http://localhost:3000/votes', headers: [] },
    response: { status: 200, headers: [], content: { mimeType: 'application/json', text: '{}' } },
  };
  const from = folderWith({
    'api.mjs': "console.error('TOKEN is required'); process.exit(1);",
    'votes.har': JSON.stringify({ log: { version: '1.2', entries: [entry] } }),
  });
  const process = services({ api: { run: 'api.mjs', ready: true } }, { from });
  const world = scenario({
    name: 'votes',
    process,
    workload: recorded(join(from, 'votes.har')),
    properties: [],
  });
  await expect(inMacrotask(() => world.plan(1))).rejects.toMatchObject({
    code: 'BAD_START',
    message: expect.stringMatching(/^TOKEN is required\n/),
  });
});
