import { expect, test } from 'vitest';
import { zeroCounts } from '../result/counts/counters.ts';
import { refusalKey, type StoredRefusal } from './refusals.ts';
import { refusalLines } from './refusal-lines.ts';

function textsOf(refusals: readonly (Partial<StoredRefusal> & { route: string })[], most?: number): string[] {
  const keys = refusals.map((one, rank) =>
    refusalKey({ cause: 'row', message: '404', line: '', rank, ...one }),
  );
  // Counters are sorted by their keys when they are added up.
  return refusalLines(zeroCounts({ 'discovered-requests': keys.toSorted() }), most).map(([, text]) => text);
}

test('routes that wait for one another are named once, under the first route of their chain', () => {
  expect(
    textsOf([
      {
        route: 'POST /products',
        cause: 'error',
        message: '500',
        request: 'POST /products {}',
        circumstances: 'without a login',
      },
      { route: 'POST /payments', needs: 'orders', blocker: 'POST /orders' },
      { route: 'POST /orders', needs: 'products', blocker: 'POST /products' },
    ]),
  ).toEqual([
    'These routes failed with an error (1):',
    '· POST /products: 500',
    '  Sent without a login: POST /products {}',
    'POST /products fails, and 2 routes need the row in products that it would make: POST /payments, POST /orders.',
  ]);
});

test('routes that wait for each other in a circle all show their own refusal', () => {
  const texts = textsOf([
    { route: 'POST /b', blocker: 'POST /a' },
    { route: 'POST /a', blocker: 'POST /b' },
  ]);
  expect(texts.slice(1)).toEqual(['· POST /b: 404', '· POST /a: 404']);
});

test('a short list still names each route, and says where the requests are', () => {
  expect(
    textsOf(
      [{ route: 'POST /a' }, { route: 'POST /b' }, { route: 'POST /c', request: 'POST /c {}' }],
      1,
    ).slice(1),
  ).toEqual([
    '· POST /a: 404',
    '· POST /b, POST /c. The start of the run shows their requests, and so does --verbose.',
  ]);
});
