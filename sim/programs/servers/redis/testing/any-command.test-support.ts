/** Random commands with few keys and values, so that they affect each other. */
import * as fc from 'fast-check';

/**
 * The placeholders of templates. Other words are sent unchanged. `a|b`: one of them, `a?`: optional, `a+`:
 * once or more, `[a b]?`: both or none.
 */
const words: { readonly [word: string]: fc.Arbitrary<string> } = {
  key: fc.constantFrom('a', 'b', 'c', 'd'),
  value: fc.constantFrom(
    '',
    '1',
    '-5',
    '10',
    '3.5',
    'x',
    'hello',
    'ab\r\nc',
    '\xff\x00',
    '9223372036854775807',
  ),
  field: fc.constantFrom('f', 'g', 'h', '1'),
  int: fc.constantFrom('0', '1', '2', '-1', '-2', '3', '5', '100', '-100', 'x', '1.5'),
  count: fc.constantFrom('0', '1', '2', '3', '10', '-1'),
  number: fc.constantFrom('0', '7', '-20', 'x'),
  float: fc.constantFrom('0', '1', '1.5', '-2.25', '0.1', '3e3', 'x', 'inf', '-inf'),
  score: fc.constantFrom('0', '1', '1', '2', '2.5', '-3', '0.1', 'inf', '-inf', 'x'),
  from: fc.constantFrom('-inf', '0', '(1', '1', '(2', 'x'),
  to: fc.constantFrom('+inf', '2', '(2', '1', '(1', '-inf'),
  low: fc.constantFrom('-', '[a', '(g', '[1', 'x'),
  high: fc.constantFrom('+', '[g', '(h', '[z', '-'),
  id: fc.constantFrom('0', '1-1', '2-0', '2-5', '5', '7-1', '$', '-', 'x'),
  newId: fc.constantFrom('1-1', '2-0', '2-5', '5', '7-1', '3-*', '9-*', '0-0', 'x'),
  group: fc.constantFrom('g1', 'g2'),
  consumer: fc.constantFrom('ann', 'bob'),
  /** So far in the future that the time of a test does not matter. */
  seconds: fc.constantFrom('100000', '200000', '0', '-1', 'x'),
  end: fc.constantFrom('LEFT', 'RIGHT'),
  width: fc.constantFrom('i8', 'u8', 'i1', 'u1', 'i5', 'u13', 'i64', 'u63', 'i64', 'u64', 'x8'),
  place: fc.constantFrom('0', '3', '8', '13', '#0', '#1', '#2', '-1', 'x'),
  bit: fc.constantFrom('0', '1', '7', '8', '20', '-1'),
};

function wordsOf(text: string): fc.Arbitrary<readonly string[]> {
  const parts = text.match(/\[[^\]]+\][?+]?|\S+/g) ?? [];
  return fc.tuple(...parts.map(partOf)).map((all) => all.flat());
}

function partOf(part: string): fc.Arbitrary<readonly string[]> {
  if (part.endsWith('?')) return fc.oneof(fc.constant([]), partOf(part.slice(0, -1)));
  if (part.endsWith('+'))
    return fc.array(partOf(part.slice(0, -1)), { minLength: 1, maxLength: 3 }).map((all) => all.flat());
  if (part.startsWith('[')) return wordsOf(part.slice(1, -1));
  if (part.includes('|')) return fc.oneof(...part.split('|').map(partOf));
  return (words[part] ?? fc.constant(part)).map((word) => [word]);
}

/** @param templates one a line */
export function anyCommand(templates: string): fc.Arbitrary<readonly string[]> {
  const lines = templates
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
  return fc.oneof(...lines.map(wordsOf));
}
