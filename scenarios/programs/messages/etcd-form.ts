/**
 * Reads the messages of etcd's Raft library and of its ports. They all have the same fields, and their `type`
 * says what those mean (`raftpb/raft.proto` in https://github.com/etcd-io/raft).
 */
import { entriesOf } from './entries.ts';
import { whole, type Fields } from './fields.ts';
import type { PaperForm } from './paper-form.ts';

/** By the number of the type: its name in etcd, and in the port to Rust where that differs. */
const types: readonly (readonly [number, name: string, ...others: string[]])[] = [
  [3, 'MsgApp', 'MsgAppend'],
  [4, 'MsgAppResp', 'MsgAppendResponse'],
  [5, 'MsgVote', 'MsgRequestVote'],
  [6, 'MsgVoteResp', 'MsgRequestVoteResponse'],
  [7, 'MsgSnap', 'MsgSnapshot'],
  [8, 'MsgHeartbeat'],
  [9, 'MsgHeartbeatResp', 'MsgHeartbeatResponse'],
  [17, 'MsgPreVote', 'MsgRequestPreVote'],
  [18, 'MsgPreVoteResp', 'MsgRequestPreVoteResponse'],
];
const names = new Map<unknown, string>(types.flatMap((all) => all.map((one) => [one, all[1]])));

const ownFields =
  /^((msg)?type|to|from|(log)?term|index|commit|reject(hint)?|vote|(snapshot|metadata|confstate).*)$/;

/**
 * A message may omit the fields that are 0 or false, as protobuf does. Then it must have no other number or
 * boolean, because another Raft may call a type `MsgVoteResp` too, and refuse with `granted: false`.
 */
export function isOfEtcd(fields: Fields): boolean {
  const type = typeOf(fields);
  const has = (name: string): boolean => fields.has(name);
  const isNamed = typeof type === 'string' && /^Msg[A-Z]/.test(type);
  if (['term', 'logterm', 'index', 'reject'].every(has)) return isNamed || typeof type === 'number';
  const isForeign = ([name, value]: readonly [string, unknown]): boolean =>
    !ownFields.test(name) && (typeof value === 'boolean' || whole(value) !== null);
  return isNamed && ['term', 'from', 'to'].every(has) && ![...fields].some(isForeign);
}

/** Null for a type that proves nothing, such as a proposal on its way to the leader. */
export function etcdFormOf(fields: Fields, group: string | null): PaperForm | null {
  const name = names.get(typeOf(fields));
  const [term = 0, logTerm = 0, index = 0, commit = 0] = ['term', 'logterm', 'index', 'commit'].map(
    (field) => whole(fields.get(field)) ?? 0,
  );
  const snapshotIndex = whole(fields.get('metadataindex') ?? fields.get('snapshotmetadataindex')) ?? 0;
  const isYes = fields.get('reject') !== true;
  // A reply has no id, but it names the last index that it accepts, or the one before the entries it refuses.
  const about = (...ids: string[]): Pick<PaperForm, 'group' | 'ids'> & { term: number } => ({
    group,
    term,
    ids: ids.map((id) => `etcd ${term} ${id}`),
  });
  const isPreVote = name?.startsWith('MsgPre') === true;
  const reply = { type: 'Reply', isYes, isPreVote, matchIndex: null } as const;
  const append = { type: 'AppendEntries', leader: null, commit } as const;
  switch (name) {
    case 'MsgApp': {
      const entries = entriesOf(fields.get('entries'));
      const ids = [`up to ${index + entries.length}`, `after ${index}`];
      return { ...append, ...about(...ids), prevIndex: index, prevTerm: logTerm, entries };
    }
    case 'MsgAppResp': {
      const id = `${isYes ? 'up to' : 'after'} ${index}`;
      return { ...reply, ...about(id), answers: 'AppendEntries', matchIndex: index };
    }
    case 'MsgHeartbeat':
      return { ...append, ...about('heartbeat'), prevIndex: null, prevTerm: null, entries: [] };
    case 'MsgHeartbeatResp':
      // It says nothing about the log, so it must not count as an acknowledgement.
      return { ...reply, ...about('heartbeat'), answers: 'AppendEntries', isYes: true, matchIndex: -1 };
    case 'MsgVote':
    case 'MsgPreVote':
      return {
        type: 'RequestVote',
        ...about(name),
        isPreVote,
        lastIndex: index,
        lastTerm: logTerm,
        channel: name,
      };
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      return { ...reply, ...about(name.replace('Resp', '')), answers: 'RequestVote' };
    case 'MsgSnap':
      return { type: 'InstallSnapshot', ...about(), leader: null, lastIndex: snapshotIndex };
    default:
      return null;
  }
}

function typeOf(fields: Fields): unknown {
  return fields.get('msgtype') ?? fields.get('type');
}
