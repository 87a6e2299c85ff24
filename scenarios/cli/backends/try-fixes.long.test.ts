import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runProgram } from './try-fixes.test-support.ts';

test.each([
  ['documents', 'helps', /members \(email\) for \{"active":true\}, .* gets 500: handle error 11000/],
  [
    'lock',
    'helps',
    /^With FOR UPDATE on the reads? at .*sql.mjs:\d+, the race is gone. Both requests succeed/,
  ],
  ['baseline', 'in-vain', /in the baseline, a call of change gets 500 in place of 200/],
  ['order', 'in-vain', /seats \(team\).* without success: in the order A then B, A gets 500 in place of 200/],
  ['duplicates', 'in-vain', /cannot be built on the existing data: Key \(email\)=\(twice\) is duplicated/],
  ['outside', 'in-vain', /^Tried FOR UPDATE .* the database stays busy/],
  [
    'later',
    'in-vain',
    /allows such rows\. With the index, POST \/add\/\*, sent again 2 days later, gets 500/,
  ],
  ['crash', 'in-vain', /without success: .*duplicate key value/],
])('%s: %s', (program, verdict, message) =>
  expect(runProgram(program).fixes?.candidates).toMatchObject([
    { verdict, message: expect.stringMatching(message) },
  ]),
);

test('a statement keeps the line break that ends its comment', () =>
  expect(runProgram('lock').command('show', '1')).toMatch(/-- the only one\n +WHERE id = \$1 FOR UPDATE\n/));

test('if nothing fits, show says so without a repro', () => {
  const { fixes, command, folder } = runProgram('nothing');
  expect(fixes?.candidates).toEqual([]);
  writeFileSync(reproIn(folder), '');
  expect(command('show', '1', '--try-fixes')).toMatch(
    /UPDATE accounts SET balance[^]*knows no fix that it can try/,
  );
});

test('without time, the command is named. It also works if each trial needs a fresh world', () => {
  const { fixes, command, folder } = runProgram('index', '--no-shrink');
  expect(fixes?.candidates).toMatchObject([{ verdict: 'untried' }]);
  expect(command('show', '1')).toContain('Try fixes: npx stormglass show 1 --try-fixes');
  const repro = readFileSync(reproIn(folder), 'utf8');
  expect(repro).toContain('"hasReferences":true');
  writeFileSync(reproIn(folder), repro.replace('"hasReferences":true', '"hasReferences":false'));
  expect(command('show', '1', '--try-fixes')).toContain('Fix: With a unique index');
  expect(command('show', '1')).toContain('Fix: With a unique index');
});

function reproIn(folder: string): string {
  const out = join(folder, 'stormglass-out');
  return join(
    out,
    readdirSync(out).find((name) => name.startsWith('club-1'))!,
  );
}
