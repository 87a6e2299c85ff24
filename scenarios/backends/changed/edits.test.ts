import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { editOf } from './edits.ts';

/** The changed functions. `all`: the edit cannot be attributed. */
function changed(name: string, before: string | null, after: string | null): readonly string[] | 'all' {
  const edit = editOf({ file: resolve(name), before, after });
  if (edit === null) return [];
  if (edit.type === 'other') return 'all';
  if (edit.type !== 'code') return ['sql'];
  return edit.changed.map((part) => (part === edit.parts[0] ? 'module' : part.name || `line ${part.line}`));
}

const source = `import { lock } from './lock';
interface Order { id: number }
const LIMIT = 3;
@Controller()
export class Orders {
  @Post('pay')
  async pay(@Body() order: Order) {
    await lock(order.id);
    return save(order).catch(() => retry(order));
  }
  cancel() {}
}
export const save = async (order: Order) => order;
function retry(order: Order) { return LIMIT; }
`;

test.each([
  ['a comment and the format', 'await lock(order.id);', '// Why.\n await lock(\n(order.id))', []],
  ['a type', 'id: number', 'id: string', []],
  ['a deleted line', 'await lock(order.id);', '', ['pay']],
  ['a decorator', "@Post('pay')", "@Post('pay') @Transactional()", ['pay']],
  ['an inner function', '=> retry(order)', '=> null', ['line 9']],
  ['the source of an import', './lock', './other-lock', ['pay']],
  ['a new function', 'cancel() {}', 'cancel() {} refund() {}', ['refund']],
  ['an export', 'export const save', 'const save', ['save']],
  ['a deleted method', 'cancel() {}', '', ['module']],
  ['a constant', 'LIMIT = 3', 'LIMIT = 4', ['module']],
  ['an import for its effects', 'interface', "import './patch'; interface", ['module']],
  ['a syntax error', 'cancel() {}', 'cancel( {}', 'all'],
])('%s', (_, from, to, expected) => {
  expect(changed('orders.ts', source, source.replace(from, to))).toEqual(expected);
});

test('a script of CommonJS has functions, too', () => {
  const script = (n: number): string => `with (a) {}\nexports.pay = function () { return ${n}; };\nreturn;`;
  expect(changed('a.cjs', script(1), script(2))).toEqual(['line 2']);
});

test('other files are checked by their names', () => {
  for (const name of ['README.md', 'docs/a.png', 'LICENSE']) expect(changed(name, '', '')).toEqual([]);
  for (const name of ['package-lock.json', '.env', 'config.yaml']) expect(changed(name, '', '')).toBe('all');
  expect(changed('a.ts', 'a()', null)).toBe('all');
  expect(changed('a.test.ts', 'a()', null)).toEqual([]);
});

const schema = `CREATE TABLE users (id int, note text DEFAULT 'a; -- b');
CREATE UNIQUE INDEX one ON public."Members" (email);`;

test('a comment and the format of SQL are no change, but a text with two dashes is', () => {
  const formatted = `-- Why.\n${schema.replace('id int', '\n id  int /* the key */')}`;
  expect(changed('schema.sql', schema, formatted)).toEqual([]);
  expect(changed('schema.sql', schema, schema.replace('-- b', '-- c'))).toEqual(['sql']);
});
