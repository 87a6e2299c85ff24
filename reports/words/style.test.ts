import { expect, test } from 'vitest';
import { printed } from './printed.ts';
import { style } from './style.ts';

test('coloured texts have colour codes; codes in texts of users are shown as text', () => {
  const { bad, strong } = style(true);
  const line = `${bad('✗')} ${strong('lost')} \u001b[31mred\u001b[39m`;
  expect(printed([line])).toBe('\u001b[31m✗\u001b[39m \u001b[1mlost\u001b[22m \\u001b[31mred\\u001b[39m');
  expect(printed([style(false).bad('✗')])).toBe('✗');
});

test('a megabyte of line ends or marks takes linear time', () => {
  for (const one of ['\n', ' ', '#', '\ufdd0', '::']) expect(printed([one.repeat(500_000)])).not.toBe('');
});
