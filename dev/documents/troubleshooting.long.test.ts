/** Each message that docs/backends/troubleshooting.md shows is provoked here. `npm test` builds first. */
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  installPackage,
  root,
  runCommand,
} from '../../scenarios/cli/tests/installed-package.test-support.ts';

const page = readFileSync(join(root, 'docs/backends/troubleshooting.md'), 'utf8');
const messages = [...page.matchAll(/^### (.*)\n\n```text\n([^`]*)\n```/gm)].map(
  ([, heading, message]) => [heading!, message!] as const,
);

/** A shop that holds, until a mistake replaces one of these parts. */
const right = {
  start: '',
  answer: "response.end('paid');",
  port: '80',
  check: '',
  fields: '',
};

const mistakes: Record<string, Partial<typeof right>> = {
  'It lacks an environment variable': { start: 'new URL(process.env.DATABASE_URL);' },
  'It connects to localhost': { start: "import net from 'node:net'; net.connect(6379, 'localhost');" },
  'It connects to the internet': { start: "await fetch('https://api.example.com/');" },
  'It cannot find a package': { start: "import 'left-pad';" },
  'It cannot find a file': { start: "import fs from 'node:fs'; fs.readFileSync('/etc/shop.conf');" },
  'It needs something that is not simulated': {
    start: "import { execSync } from 'node:child_process'; execSync('git status');",
  },
  'It leaves an error unhandled': { answer: "throw new Error('no stock');" },
  'It exits on purpose': { answer: 'process.exit(1);' },
  'No call succeeded': { port: '3000' },
  'A fault had no effect': { fields: 'minSeeds: 2, faults: [s.childKills()]' },
  'The model does not know your calls': { fields: "properties: [s.linearizable('counter')]" },
  'A program changed a shared class': {
    answer: 'Array.prototype.last = () => 1; response.end();',
    check: "throw new Error('wrong');",
  },
  'The final check never ends': { check: 'await new Promise(() => {});' },
  'The final check could not run': { check: "await fetch('http://shop:81/');" },
  'A function is missing': { fields: 'workload: s.calls({ pays: {} })' },
};

let project = '';
beforeAll(() => {
  project = realpathSync(mkdtempSync(join(tmpdir(), 'stormglass-trouble-')));
  installPackage(project);
});
afterAll(() => rmSync(project, { recursive: true, force: true }));

test('the page shows a message for each mistake', () => {
  expect(messages.map(([heading]) => heading)).toEqual(Object.keys(mistakes));
});

test.each(messages)('%s', async (heading, message) => {
  const { start, answer, port, check, fields } = { ...right, ...mistakes[heading] };
  const files = {
    'package.json': '{ "type": "module" }',
    'shop.ts': `import { createServer } from 'node:http';
      ${start}
      createServer(async (_, response) => { ${answer} }).listen(${port});`,
    'customer.ts': `export async function pay() { return (await fetch('http://shop/')).text(); }
      export async function check() { ${check} }`,
    'scenario.ts': `import * as s from 'stormglass';
      const usual = { workload: s.calls({ pay: {} }), properties: [s.atEnd('check')] };
      const process = s.services({ shop: './shop.ts' }, { client: './customer.ts' });
      export default s.scenario({ name: 'shop', clients: 1, durationMs: 2_000, process, ...usual, ${fields} });`,
  };
  const folder = join(project, heading.replaceAll(' ', '-'));
  mkdirSync(folder);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const words = [
    'run',
    '--scenario',
    'scenario.ts',
    '--seeds',
    '2',
    '--workers',
    '1',
    '--no-shrink',
    '--verbose',
  ];
  const { out, err } = await runCommand(folder, words);
  const inOneLine = (text: string): string => text.replaceAll(/\s+/g, ' ');
  expect(inOneLine(out + err).replaceAll(`${folder}/`, '')).toContain(inOneLine(message));
});
