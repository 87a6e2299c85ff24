import { expect, test, vi } from 'vitest';
import type { Parts } from './parts.ts';
import { Transfers } from './transfers.ts';

test.each(['leader', 'follower'])(
  'a transfer that ends at a %s of the same term may still happen',
  (role) => {
    const raft = { role: 'leader', term: 1, transferTarget: -1, transferRefusal: () => null, step: vi.fn() };
    const replies = { send: vi.fn(), refuse: vi.fn() };
    const transfers = new Transfers({ ports: { node: 0 }, raft, replies } as unknown as Parts);
    transfers.start(0, 9, { type: 'transfer', boot: 1, attempt: 1, target: 1 });
    raft.role = role;
    transfers.answer();
    expect(replies.send).toHaveBeenCalledWith(expect.anything(), { error: 'TRANSFER_GIVEN_UP' }, 0);
    expect(replies.refuse).not.toHaveBeenCalled();
  },
);

test('a transfer is answered only when the new term has a leader', () => {
  const raft = { role: 'leader', term: 1, leader: 0, transferRefusal: () => null, step: vi.fn() };
  const replies = { send: vi.fn() };
  const transfers = new Transfers({ ports: { node: 0 }, raft, replies } as unknown as Parts);
  transfers.start(0, 9, { type: 'transfer', boot: 1, attempt: 1, target: 1 });
  Object.assign(raft, { term: 2, leader: -1 });
  transfers.answer();
  expect(replies.send).not.toHaveBeenCalled();
  raft.leader = 1;
  transfers.answer();
  expect(replies.send).toHaveBeenCalledWith(expect.anything(), { leader: 1 }, 0);
});
