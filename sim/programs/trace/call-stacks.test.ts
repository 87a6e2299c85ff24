import { expect, test } from 'vitest';
import type { CallStack } from '../../../core/observe-requests.ts';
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

test('a long chain of callbacks in packages does not push out the line of the program', () => {
  const handler = frames('', 1);
  const stack = ['orm', 'hooks', 'driver'].reduce<CallStack>(
    (callers, owner) => withCallers(frames(owner, 100), callers),
    handler,
  );
  expect(stack.slice(150)).toMatchObject([{ owner: 'orm' }, { ...handler[0], isAfterGap: true }]);
});
