import { expect, test } from 'vitest';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import type { EditTrail, Message } from './edit-trail.ts';
import { trailWords } from './trail-words.ts';

const [server, author, replica] = [0, 1, 2];
const record = { servers: 1, hostNames: ['server', 'author', 'replica'] } as unknown as RunRecord;
const message = (from: number, to: number, readUs: number | null = 2e6) =>
  ({ from, to, bytes: 10, sentUs: 1e6, readUs }) as Message;
const toServer = message(author, server);
const quiet = {
  carriers: [],
  fromAuthor: [],
  toReplica: [],
  showsIds: false,
  hasSpread: false,
  hasConnections: true,
};

test.each<[Partial<EditTrail>, string]>([
  [{}, 'The edit was never sent'],
  [{ carriers: [message(author, server, null)] }, 'lost on the way from author to server'],
  [
    { carriers: [toServer] },
    'reached server, but no message to replica shows its id. Since the edit, replica has read nothing',
  ],
  [{ carriers: [toServer, message(server, replica, null)] }, 'lost on the way from server'],
  [{ carriers: [toServer, message(server, replica)] }, 'arrived at 2.000 s, and was ignored'],
  [{ hasConnections: false }, 'has never had a TCP connection'],
  [
    { carriers: [toServer], toReplica: [{ ...message(server, replica), isCut: true }] },
    '1 too long to be searched',
  ],
  [{ carriers: [toServer, message(server, replica)], startedUs: 3e6 }, 'shows its id since its restart'],
  [
    { fromAuthor: [toServer] },
    'the encoding may hide all ids. Since the edit, author has sent 1 message (10 bytes',
  ],
  [{ fromAuthor: [toServer], hasSpread: true }, 'reached other replicas in messages that hide its id'],
])('case %#: %s', (trail, words) => {
  const stuck = { replica, edit: { id: 'e1', author, at: 1e6 } };
  expect(trailWords(record, stuck, { ...quiet, startedUs: 0, shownUs: null, ...trail })).toContain(words);
});

test('an edit that only its author has had is lost at the restart of that author', () => {
  const stuck = { replica: author, edit: { id: 'e1', author, at: 1e6 } };
  const trail = { ...quiet, carriers: [message(author, server, null)], startedUs: 3e6, shownUs: null };
  expect(trailWords(record, stuck, trail)).toContain('lost at the restart of author at 3.000 s');
});
