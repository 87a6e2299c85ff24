import { expect, test } from 'vitest';
import * as lines from './lines.ts';
import { step } from './outcomes.test-support.ts';
import type { Step } from './steps.ts';

const linesOf = (first: Step, second: Step) => lines.linesOf(first, second, (name) => name === 'pg');

/** Each frame is `line@start of its function`, the innermost first. */
function at(...frames: string[]) {
  const stack = frames.map((frame) => {
    const [line, start] = frame.split('@') as [string, string];
    return { line, start, owner: /^(pg|shop|router)\//.exec(line)?.[1] ?? '' };
  });
  return step(0, 'query', [], 0, { stack });
}

test('the lines are those of the function where two stacks part, not those of a helper', () => {
  const [read, write] = [
    at('pg/pool.js:4@1', 'db.ts:3@2', 'orders.ts:11@10', 'app.ts:7@6'),
    at('pg/pool.js:4@1', 'db.ts:3@2', 'orders.ts:14@10', 'app.ts:7@6'),
  ];
  expect(linesOf(read, write)).toEqual(['orders.ts:11', 'orders.ts:14']);
});

test('an application that is a package has the lines, not its driver', () =>
  expect(linesOf(at('pg/pool.js:4@1', 'shop/buy.js:5@2'), at('pg/pool.js:9@1', 'shop/buy.js:8@2'))).toEqual([
    'shop/buy.js:5',
    'shop/buy.js:8',
  ]));

test('steps of two functions keep their own lines', () =>
  expect(linesOf(at('db.ts:3@2', 'api.ts:5@4'), at('db.ts:3@2', 'worker.ts:9@8'))).toEqual([
    'api.ts:5',
    'worker.ts:9',
  ]));

test('a package whose steps are in two callbacks has the lines, not the router that called it', () =>
  expect(
    linesOf(
      at('pg/pool.js:4@1', 'shop/db.js:3@2', 'shop/buy.js:5@4', 'router/layer.js:7@1'),
      at('pg/pool.js:4@1', 'shop/db.js:3@2', 'shop/buy.js:9@8', 'router/layer.js:7@1'),
    ),
  ).toEqual(['shop/buy.js:5', 'shop/buy.js:9']));

test('own lines go before those of a library in which the stacks part', () =>
  expect(
    linesOf(at('shop/query.js:20@1', 'auth.ts:9@8'), at('shop/query.js:31@1', 'orders.ts:40@30')),
  ).toEqual(['auth.ts:9', 'orders.ts:40']));
