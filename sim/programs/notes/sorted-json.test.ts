import { expect, test } from 'vitest';
import { sortedJson } from './sorted-json.ts';

test.each<[unknown, string]>([
  ['set x', '"set x"'],
  [{ b: [{ d: NaN, c: null }], a: true }, '{"a":true,"b":[{"c":null,"d":null}]}'],
  [{ b: 1, 10: 1, 9: 1 }, '{"9":1,"10":1,"b":1}'],
  [JSON.parse('{"a":1,"__proto__":{"b":2}}'), '{"__proto__":{"b":2},"a":1}'],
  [{ b: undefined, a: new Date(0) }, '{"a":"1970-01-01T00:00:00.000Z"}'],
  [{ toJSON: () => ({ b: 1n, a: new Set([2]) }) }, '{"a":[2],"b":"1"}'],
  [{ a: Object(1) as unknown }, '{"a":1}'],
  [[[[[[{ b: 1, a: 2 }]]]]], '[[[[[{"a":2,"b":1}]]]]]'],
])('%o has the text %s, and so has its copy', (command, text) => {
  expect(sortedJson(command)).toBe(text);
  expect(sortedJson(JSON.parse(text))).toBe(text);
});

test('a cycle and a function have no text', () => {
  const cycle: unknown[] = [];
  cycle.push(cycle);
  expect(() => sortedJson(cycle)).toThrow(TypeError);
  expect(() => sortedJson(() => {})).toThrow(SyntaxError);
});
