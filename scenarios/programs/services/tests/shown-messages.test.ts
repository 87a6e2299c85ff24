import { expect, test } from 'vitest';
import { property, scenario, services } from '../../../backends/index.ts';

test('programs are refused, because their messages are bytes', () => {
  const properties = [property('hears', { start: () => 0, sent: (state) => state })];
  const process = services({ a: './shown-messages.test.ts' });
  expect(() => scenario({ name: 'm', process, properties })).toThrow('is no protocol of your own');
});
