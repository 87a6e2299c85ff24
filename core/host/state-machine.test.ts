import { expect, expectTypeOf, test } from 'vitest';
import type { MachineClient } from './client/machine-client.ts';
import { stateMachine } from './state-machine.ts';

const previous = stateMachine({ name: 'm', commands: {} });

test.each([
  [{ name: 'a b', commands: {} }, 'name takes up to 64'],
  [{ name: 'm' }, 'commands must be an object; got undefined'],
  [{ name: 'm', commands: {}, query: {} }, 'there is no option query'],
  [{ name: 'm', commands: { a: 1 } }, 'commands.a must be a function; got 1'],
  [{ name: 'm', commands: { async a() {} } }, 'commands.a is async'],
  [{ name: 'm', commands: { a() {} }, queries: { a() {} } }, 'a is both a command and a query'],
  [{ name: 'm', commands: {}, version: 1.5 }, 'version must be a whole number'],
  [{ name: 'm', commands: {}, previous }, 'Write version: 2.'],
  [{ name: 'n', commands: {}, version: 2, previous }, 'previous is called "m"'],
  [{ name: 'm', commands: {}, prefixes: 'a/' }, 'prefixes takes a list'],
])('refuses %o', (spec, words) => {
  expect(() => stateMachine(spec as never)).toThrow(words);
});

test('the fingerprint ignores what a formatter changes, and nothing else', () => {
  const of = (code: string) => stateMachine({ name: 'm', commands: { a: (0, eval)(code) } }).fingerprint;
  const plain = of('(s) => { s.put("a b", [1, 2]); }');
  expect(of("(s)=>{\n  // why\n  s.put('a b', [1, 2,])\n}")).toBe(plain);
  expect(of('(s) => { s.put("ab", [1, 2]); }')).not.toBe(plain);
  expect(of('(s) => { s.put("a b", [2, 1]); }')).not.toBe(plain);
});

test('types flow from the functions to the client', () => {
  const { commands, queries } = stateMachine({
    name: 'm',
    commands: { add: (_store, amount: number) => String(amount), reset() {} },
    queries: { sum: (_store, { of }: { of: string }) => of.length },
  });
  type Client = MachineClient<typeof commands, typeof queries>;
  expectTypeOf<Parameters<Client['add']>[0]>().toEqualTypeOf<number>();
  expectTypeOf<ReturnType<Client['add']>>().toEqualTypeOf<Promise<string>>();
  expectTypeOf<Client['reset']>().toExtend<() => Promise<void>>();
  expectTypeOf<Client['sum']>().toEqualTypeOf<(args: { of: string }) => Promise<number>>();
  expect(Object.keys({ ...commands, ...queries })).toEqual(['add', 'reset', 'sum']);
});
