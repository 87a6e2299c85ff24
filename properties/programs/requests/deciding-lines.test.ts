import { expect, test } from 'vitest';
import { decidingLines } from './deciding-lines.ts';
import { Plumbing, type Sent } from './plumbing.ts';

/** Each frame is `line@head of its function`, the innermost first. A file in a folder is a package's. */
function sent(shape: string, frames: string): Sent {
  const stack = frames.split(' ').map((frame) => {
    const [line, head, column = '1'] = frame.split('@') as [string, string, string?];
    const start = `${line.split(':')[0]}:${head}:1`;
    return { line, column: Number(column), start, owner: /^(.*?)\//.exec(line)?.[1] ?? '' };
  });
  return { facts: { kind: 'statement', name: shape, shape, effect: 'reads', syntax: 'sql' }, stack };
}

function decide(read: string, write: string, handler = '', more: Sent[] = []) {
  const [first, second] = [sent('read', read), sent('write', write)];
  return decidingLines(first, second, new Plumbing([first, second, ...more]), handler);
}

test.each([
  [
    'the function where the stacks part, not a helper or a repository',
    'pg/pool.js:4@1 db.ts:3@2 repo.ts:5@4 orders.ts:11@10 app.ts:7@6',
    'pg/pool.js:4@1 db.ts:3@2 repo.ts:9@8 orders.ts:14@10 app.ts:7@6',
    ['orders.ts:11', 'orders.ts:14'],
  ],
  [
    'an application that is a package, although the stacks part in its ORM, too',
    'orm/run.js:4@1 orm/model.js:7@6 shop/buy.js:5@2 router/layer.js:7@1',
    'orm/run.js:9@1 orm/model.js:7@6 shop/buy.js:8@2 router/layer.js:7@1',
    ['shop/buy.js:5', 'shop/buy.js:8'],
  ],
  [
    'two calls on one line',
    'repo.ts:5@4 api.ts:8@7@10',
    'repo.ts:9@8 api.ts:8@7@40',
    ['api.ts:8', 'api.ts:8'],
  ],
  [
    'the callback of a transaction in a package',
    'orm/run.js:4@1 api.ts:8@7',
    'orm/run.js:4@1 api.ts:10@9 orm/tx.js:3@2 api.ts:9@7',
    ['api.ts:8', 'api.ts:10'],
  ],
  [
    'the callback of a transaction in a helper',
    'db.ts:3@2 api.ts:8@7',
    'db.ts:3@2 api.ts:10@9 db.ts:22@20 api.ts:9@7',
    ['api.ts:8', 'api.ts:10'],
  ],
  [
    'a repository that opens a transaction of its own',
    'orm/run.js:4@1 repo.ts:5@4 api.ts:8@7',
    'orm/run.js:4@1 repo.ts:20@12 db.ts:17@17@9 orm/tx.js:3@2 db.ts:17@15 repo.ts:12@11 api.ts:9@7',
    ['api.ts:8', 'api.ts:9'],
  ],
  [
    'a middleware that reads, and the handler after its next()',
    'pg/pool.js:4@1 shop/load.js:5@4 shop/chain.js:3@2',
    'pg/pool.js:4@1 shop/pay.js:20@19 shop/chain.js:3@2 shop/load.js:6@4 shop/chain.js:3@2',
    ['shop/load.js:5', 'shop/pay.js:20'],
  ],
  [
    'two functions that a router calls',
    'pg/pool.js:4@1 shop/db.js:3@2 shop/buy.js:5@4 router/layer.js:7@1 router/app.js:2@1',
    'pg/pool.js:4@1 shop/db.js:3@2 shop/buy.js:9@8 router/layer.js:7@1 body/read.js:2@1',
    ['shop/buy.js:5', 'shop/buy.js:9'],
  ],
  ['a request and a job', 'db.ts:3@2 api.ts:5@4', 'db.ts:3@2 worker.ts:9@8', ['api.ts:5', 'worker.ts:9']],
  [
    'a callback of a driver',
    'redis/send.js:4@1 api.ts:5@4',
    'redis/send.js:4@1 api.ts:6@5 redis/send.js:7@1 api.ts:5@4',
    ['api.ts:5', 'api.ts:6'],
  ],
  [
    'the call of a package that reads and writes',
    'orm/run.js:4@1 orm/model.js:30@28 api.ts:5@4',
    'orm/run.js:4@1 orm/model.js:33@28 api.ts:5@4',
    ['api.ts:5', 'api.ts:5'],
  ],
  [
    'a callback that goes on from the middle of a driver',
    'db/wire.js:4@1 db/run.js:7@6 orm/save.js:3@2 api.ts:5@4',
    'db/wire.js:4@1 db/run.js:7@6 orm/save.js:3@2 api.ts:6@5 orm/save.js:4@3 db/run.js:9@9 db/run.js:9@6 orm/save.js:3@2 api.ts:5@4',
    ['api.ts:5', 'api.ts:6'],
  ],
  [
    'two hooks of an ORM',
    'db/wire.js:4@1 orm/find.js:3@2 hooks/run.js:7@6 orm/check.js:3@2 hooks/run.js:7@6 orm/save.js:3@2 api.ts:5@4',
    'db/wire.js:4@1 orm/write.js:3@2 hooks/run.js:7@6 orm/save.js:3@2 api.ts:5@4',
    ['api.ts:5', 'api.ts:5'],
  ],
  [
    'a plugin that an ORM calls, and that goes on in callbacks',
    'db/wire.js:4@1 orm/query.js:7@6@1 count/next.js:5@4 orm/save.js:3@2 api.ts:5@4',
    'db/wire.js:4@1 orm/save.js:3@2 count/next.js:12@9 count/next.js:9@5 orm/query.js:7@6@20 count/next.js:5@4 orm/save.js:3@2 api.ts:5@4',
    ['count/next.js:5', 'count/next.js:12'],
  ],
  [
    'a plugin that awaits',
    'db/wire.js:4@1 orm/query.js:7@6 count/next.js:5@4 orm/save.js:3@2 api.ts:5@4',
    'db/wire.js:4@1 orm/save.js:3@2 count/next.js:8@4 orm/save.js:3@2 api.ts:5@4',
    ['count/next.js:5', 'count/next.js:8'],
  ],
  [
    'a package that the program calls itself, above an ORM',
    'db/wire.js:4@1 orm/query.js:7@6 count/next.js:5@4 api.ts:5@4',
    'db/wire.js:4@1 orm/save.js:3@2 count/next.js:8@4 api.ts:5@4',
    ['api.ts:5', 'api.ts:5'],
  ],
])('%s', (_, read, write, lines) => {
  const { first, second } = decide(read, write);
  expect([first, second]).toEqual(lines);
});

test('a chain of calls also names the line of its check, but not a helper or a repository', () => {
  const chain = (read: string) =>
    decide(
      `db.ts:3@2 ${read} write.ts:12@11 write.ts:11@10 api.ts:5@4`,
      'db.ts:3@2 write.ts:30@29 write.ts:16@15 write.ts:15@10 api.ts:5@4',
    );
  expect(chain('write.ts:50@48 write.ts:42@40')).toMatchObject({
    first: 'write.ts:12',
    check: 'write.ts:50',
    way: ['api.ts:5', 'write.ts:16'],
  });
  expect(chain('repo.ts:5@4').check).toBeUndefined();
  expect(decide('api.ts:3@2 api.ts:8@7', 'api.ts:3@2 api.ts:9@7').check).toBeUndefined();
});

test('a line that only hands all requests to a package is no place, and more routes change no fingerprint', () => {
  const stacks = ['shop/buy.js:5@2 main.ts:3@1', 'shop/buy.js:8@2 main.ts:3@1'] as const;
  const withMore = decide(...stacks, '', [sent('other', 'shop/list.js:2@1 main.ts:3@1')]);
  expect(withMore.second).toBe('shop/buy.js:8');
  expect(withMore.lines).toEqual(decide(...stacks).lines);
});

test('a call of an ORM stays the place, although all statements pass it', () => {
  const [read, write, other] = [3, 4, 5].map(
    (line) => `db/wire.js:${line}@1 orm/run.js:${line}@2 hooks/run.js:7@6 orm/save.js:3@2 api.ts:5@4`,
  ) as [string, string, string];
  expect(decide(read, write, '', [sent('other', other)])).toMatchObject({
    first: 'api.ts:5',
    second: 'api.ts:5',
  });
});

test('a store of sessions has one mistake, which is shown at each handler', () => {
  const read = 'redis/send.js:4@1 store/index.js:10@9 session/index.js:50@40 router/layer.js:7@1';
  const [cart, language] = [21, 31].map((line) =>
    decide(
      read,
      `redis/send.js:4@1 store/index.js:20@19 session/index.js:60@58 api.ts:${line}@${line - 1} router/layer.js:7@1`,
    ),
  );
  expect(cart!.lines).toEqual(language!.lines);
  expect([cart!.handler, language!.handler]).toEqual(['api.ts:21', 'api.ts:31']);
});

test('the way has the handler, the caller and the line, and no router', () => {
  const callers =
    'service.ts:4@3 facade.ts:9@8 routes.ts:2@1 router/layer.js:7@1 auth.ts:5@4 router/layer.js:7@1';
  expect(decide(`orders.ts:11@10 ${callers}`, `orders.ts:14@10 ${callers}`).way).toEqual([
    'routes.ts:2',
    'service.ts:4',
    'orders.ts:14',
  ]);
});

test('a wrapper that calls each handler is no part of the way', () => {
  const other = sent('other', 'list.ts:3@2 wrap.ts:9@8');
  expect(
    decide('buy.ts:5@4 api.ts:7@6 wrap.ts:9@8', 'buy.ts:8@4 api.ts:7@6 wrap.ts:9@8', '', [other]).way,
  ).toEqual(['api.ts:7', 'buy.ts:8']);
});

test('a line that may be a helper comes with its caller, unless that is known to be wider', () => {
  const linesIn = (...all: Sent[]) => new Plumbing(all).askingLinesOf(all[0]!.stack);
  const insert = sent('insert', 'pg/pool.js:4@1 repo.ts:5@4 api.ts:7@6');
  expect(linesIn(insert)).toEqual(['repo.ts:5', 'api.ts:7']);
  expect(linesIn(insert, sent('select', 'pg/pool.js:4@1 repo.ts:3@2 api.ts:7@6'))).toEqual(['repo.ts:5']);
});

test('a line that statements of several shapes pass is plumbing, also in the own files', () => {
  const all = ['5', '9'].map((line) => sent(line, `pg/pool.js:4@1 db.ts:3@2 repo.ts:${line}@4 api.ts:7@6`));
  expect(all.map(({ stack }) => new Plumbing(all).askerOf(stack)?.line)).toEqual(['repo.ts:5', 'repo.ts:9']);
});

test('two handlers that write what a package has read through their ORM have two mistakes', () => {
  const read = 'orm/model.js:20@19 login/index.js:5@4 router/layer.js:7@1';
  const [pay, refund] = ['pay', 'refund'].map((name) =>
    decide(read, `orm/model.js:99@98 ${name}.ts:12@11 router/layer.js:7@1`),
  );
  expect([pay!.second, refund!.second]).toEqual(['pay.ts:12', 'refund.ts:12']);
  expect(pay!.lines).not.toEqual(refund!.lines);
});

test('one statement that two callers send through a helper is two mistakes', () => {
  const [pay, refund] = ['db.ts:3@2 pay.ts:9@8', 'db.ts:3@2 refund.ts:9@8'].map((stack) =>
    decide(stack, stack),
  );
  expect(pay!.lines).not.toEqual(refund!.lines);
});

test('stacks that are cut at different places of a router still part in the application', () => {
  const chain = ['95', '91', '95', '95', '91', '95'].map((line) => `router/layer.js:${line}@86`);
  const [read, write] = [6, 5].map(
    (length, i) => `pg/pool.js:4@1 shop/buy.js:${5 + i}@4 ${chain.slice(0, length).join(' ')}`,
  );
  expect(decide(read!, write!).lines).toEqual(['shop/buy.js:5', 'shop/buy.js:6']);
});
