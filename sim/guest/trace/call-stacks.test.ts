import { expect, test } from 'vitest';
import { withCallers } from './call-stacks.ts';

const frames = (owner: string, count: number) =>
  Array.from({ length: count }, (_, i) => ({
    owner,
    line: `${owner}/index.js:${i}`,
    column: 1,
    start: `${owner}/index.js:${i}:1`,
  }));

test('a long chain of middleware does not push out the frames of the handler', () => {
  const [driver, handler, middleware] = [frames('pg', 2), frames('shop', 3), frames('router', 500)];
  expect(withCallers(driver, withCallers(handler, middleware)).slice(0, 5)).toEqual([...driver, ...handler]);
});
