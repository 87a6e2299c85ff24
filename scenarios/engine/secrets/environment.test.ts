import { tmpdir } from 'node:os';
import { afterEach, expect, test, vi } from 'vitest';
import { noteEnvironment, noteGivenVariables, secretVariables } from './environment.ts';
import { masked } from './mask.ts';

const sha = '9f86d081884c7d659a2feaa0c55ad015a3bf4f1b';
const machine = {
  A_PASSWORD: 'bluebird',
  A_TOKEN: 'Zq81mWx02LkT7vb4',
  A_COOKIE: 'sid=Yy11HhGg66',
  A_SHA: sha,
  PWD: tmpdir(),
  PORT: '8080',
};
const text = `bluebird Zq81mWx02LkT7vb4 sid=Yy11HhGg66 ${sha} ${tmpdir()} 8080`;

function onMachine(): void {
  for (const [name, value] of Object.entries(machine)) vi.stubEnv(name, value);
}

afterEach(() => {
  vi.unstubAllEnvs();
  secretVariables.clear();
});

test('a variable that nobody has taken is masked only if no text has it by chance', () => {
  onMachine();
  noteEnvironment();
  expect(masked(text)).toBe(`bluebird \${A_TOKEN} \${A_COOKIE} ${sha} ${tmpdir()} 8080`);
});

test('a program that is given all variables gets their secrets, and the others stay readable', () => {
  onMachine();
  expect(noteGivenVariables([{ env: machine, argv: [] }])).toBe(true);
  expect(masked(text)).toBe(`\${A_PASSWORD} \${A_TOKEN} \${A_COOKIE} ${sha} ${tmpdir()} 8080`);
});

test('a variable that was read by its name counts if it only looks random', () => {
  onMachine();
  noteEnvironment(new Set(Object.keys(machine)));
  expect(masked(text)).toBe(`\${A_PASSWORD} \${A_TOKEN} \${A_COOKIE} \${A_SHA} ${tmpdir()} 8080`);
});

test('a long password of words is masked, although nobody was seen to take it', () => {
  vi.stubEnv('A_PASSWORD', 'correct-horse-battery');
  noteEnvironment();
  expect(masked('?key=correct-horse-battery, a horse')).toBe('?key=${A_PASSWORD}, a horse');
});

test('a header is masked whole if it only begins like a known key', () => {
  vi.stubEnv('A_KEY', 'sk-ant-api03-Zq81mWx02LkT7vb4');
  noteEnvironment(new Set(['A_KEY']));
  const headers = ['Zq81mWx02LkT7vb4', 'Rr44VvBb77NnMm22'].map(
    (end) => `authorization: Bearer sk-ant-api03-${end}`,
  );
  expect(masked(headers)).toEqual([
    'authorization: Bearer ${A_KEY}',
    'authorization: Bearer ${AUTHORIZATION}',
  ]);
});
