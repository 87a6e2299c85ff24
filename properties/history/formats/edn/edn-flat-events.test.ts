import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readEdn } from './edn-events.ts';
import { FlatEvents } from './edn-flat-events.ts';
import { EdnForms } from './edn-forms.ts';
import { historyLimits } from '../limits.ts';

const odd = [
  'nil',
  '0',
  '-1',
  '7',
  '007',
  '1.5',
  '2N',
  'true',
  ':a',
  ':a/b',
  '"x"',
  '"\\n"',
  '[1 [2 nil]]',
  '#{2 1}',
  '{}',
  '(1)',
];
const entry = (key: string, ...usual: string[]) =>
  fc
    .oneof({ weight: 12, arbitrary: fc.constantFrom(...usual) }, fc.constantFrom(...odd))
    .map((value) => `:${key} ${value}`);
const required = [
  entry('process', '0', '12', '3', ':nemesis'),
  entry('type', ':invoke', ':ok', ':fail', ':info'),
  entry('f', ':read', ':cas', ':add-and-get'),
];
const others = fc.oneof(
  entry('value', ...odd),
  entry('key', '"k"', '4'),
  entry('time', '1500'),
  entry('index', '3', '-1'),
  entry('error', ':timeout', 'nil'),
  entry('exception', 'nil', '"x"'),
  entry('node', '"n1"'),
  entry('answer', '1'),
);
const events = fc
  .tuple(fc.tuple(...required), fc.array(others, { maxLength: 3 }))
  .chain(([some, more]) => fc.shuffledSubarray([...some, ...more], { minLength: some.length + more.length }))
  .map((entries) => `{${entries.join(', ')}}`);

test('a usual event is what the general reader makes of it', async () => {
  // With so little nesting allowed, no event takes the quick way.
  const limits = { ...historyLimits, nesting: 4 };
  const flat = new FlatEvents();
  let usual = 0;
  for (const text of await fc.sample(events, { numRuns: 5_000, seed: 1 })) {
    const event = flat.read(text, 0, { line: 1, column: 1 });
    if (event === null) continue;
    usual += 1;
    const [form] = new EdnForms(limits).push(text);
    if (form === undefined || !('text' in form)) expect.fail(`${text} is no form`);
    expect(event, text).toEqual({ hasError: false, ...readEdn(form) });
  }
  expect(usual).toBeGreaterThan(1_000);
});
