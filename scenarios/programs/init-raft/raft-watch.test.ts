import { expect, test } from 'vitest';
import { RaftWatch } from './raft-watch.ts';

test.each([
  [false, true],
  [true, null],
])(
  'a higher term after a restart proves a disk, unless a message may have brought it: %s',
  (wasTold, keeps) => {
    const watch = new RaftWatch();
    const see = (kind: string, fields: object) =>
      watch.on[kind]!({ kind, ...fields }, { node: 0, at: 0 } as never);
    const asks = (term: number) =>
      see('raftSent', { message: { type: 'RequestVote', term }, to: 1, server: { host: 1 }, shows: [] });
    asks(1);
    see('crashed', {});
    if (wasTold) see('raftGot', { message: { type: 'AppendEntries', term: 1 } });
    asks(2);
    expect(watch.seen.keepsState).toBe(keeps);
  },
);
