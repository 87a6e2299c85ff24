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
