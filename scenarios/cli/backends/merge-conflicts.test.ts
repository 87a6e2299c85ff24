/** A file with a merge conflict gets a message that says so. `npm test` builds first. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { appOf, folderWith } from '../../backends/init-app/project.test-support.ts';
import { ApiDocument } from '../../backends/open-api/document.ts';
import { readHar } from '../../backends/recorded/har.ts';
import { runCommand } from '../tests/installed-package.test-support.ts';

const conflict = (ours: string, theirs: string): string =>
  `<<<<<<< HEAD\n${ours}\n||||||| base\n=======\n${theirs}\n>>>>>>> other\n`;
const entry = (fingerprint: string): string =>
  `  - check: atomic-calls\n    scenario: app\n    fingerprints: [${fingerprint}]`;

test.each([
  [
    'accept',
    'stormglass-known.yaml',
    `findings:\n${conflict(entry('0123456789ab'), entry('ba9876543210'))}`,
    /known.yaml:2: the file has a merge conflict.\n.*keep the entries of both sides/,
  ],
  // This one is valid YAML.
  ['accept', 'stormglass-known.yaml', conflict('', ''), /known.yaml:1: the file has a merge conflict/],
  ['replay a.json', 'a.json', `{\n${conflict('"seed": 1', '"seed": 2')}}`, /has a merge conflict at line 2/],
  ['list', 'stormglass.config.mjs', conflict('1', '2'), /config.mjs:1: the file has a merge conflict/],
])('%s, with one in %s', async (command, file, text, message) =>
  expect(await runCommand(folderWith({ [file]: text }), command.split(' '))).toMatchObject({
    code: 2,
    err: expect.stringMatching(message),
  }),
);

test.each(['package.json', 'compose.yml', '.env.example'])('init app, with one in %s', (file) =>
  expect(() => appOf({ [file]: conflict('PORT=1', 'PORT=2') })).toThrow(`${file}:1: it has a merge conflict`),
);

test('init app goes on past one in a file that only gives hints', () =>
  expect(appOf({ 'src/old.js': conflict('1', '2') }).main.run).toContain('src/server.js'));

test('an OpenAPI document and a recording', () => {
  const text = `{\n${conflict('"a": 1', '"a": 2')}}`;
  expect(() => ApiDocument.inText(text, 'api.json')).toThrow('api.json, line 2: it has a merge conflict');
  expect(() => readHar(join(folderWith({ 'a.har': text }), 'a.har'))).toThrow('merge conflict at line 2');
});
