import { expect, test } from 'vitest';
import { RequestIndex } from './request-index.ts';

test('a request belongs to the call at the beginning of its chain, however long that is', () => {
  const index = new RequestIndex();
  const take = (request: string, cause: string, from: number, node: number) =>
    index.add(
      { kind: 'requestTaken', request, cause, from, place: '', protocol: 'http', text: 'GET /', values: [] },
      { node, at: 0 },
    );
  const first = take('front', 'call 7', 3, 0);
  take('shop', 'front', 0, 1);
  expect(take('stock', 'shop', 1, 2)).toMatchObject({
    parent: { parent: first },
    root: { kind: 'call', id: 7 },
    rootHost: 3,
  });
  take('poll', 'timer 1.1.9', 1, 2);
  expect(['stock', 'call 8', 'poll', 'unknown'].map((id) => index.callOf(id))).toEqual([7, 8, null, null]);
});
