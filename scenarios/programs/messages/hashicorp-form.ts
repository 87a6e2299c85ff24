/**
 * Reads the requests of hashicorp/raft (`commands.go` in https://github.com/hashicorp/raft), on any
 * transport. They have nearly the fields of the paper, but some of them prove less than they seem to.
 */
import { isRecord } from '../../../core/text/plain-data.ts';
import { packedValueIn } from '../../../sim/programs/wire/message-pack.ts';
import { entriesOf } from './entries.ts';
import { bytesAsText, flat, whole, type Fields } from './fields.ts';
import { groupIn, type FormOf } from './paper-form.ts';

/** By the number of `LogType`. The transport over gRPC has names such as `LOG_NOOP` for them. */
const entryTypes = [
  'command',
  'noop',
  'addpeerdeprecated',
  'removepeerdeprecated',
  'barrier',
  'configuration',
];

/** Whether it is an AppendEntries of this library. */
export function isOfHashicorp(fields: Fields): boolean {
  return ['term', 'prevlogentry', 'prevlogterm', 'leadercommitindex'].every((name) => fields.has(name));
}

export function hashicorpAppendOf(fields: Fields): FormOf<'AppendEntries'> {
  const number = (name: string): number => whole(fields.get(name)) ?? 0;
  const given = fields.get('entries');
  const entries = entriesOf(Array.isArray(given) ? given.map(comparable) : given);
  // A heartbeat has only its term and its leader. The follower accepts it without a look at its log.
  const isHeartbeat =
    entries.length === 0 && number('prevlogentry') === 0 && number('leadercommitindex') === 0;
  return {
    type: 'AppendEntries',
    group: groupIn(fields),
    ids: [],
    term: number('term'),
    leader: JSON.stringify(['id', 'addr', 'leader'].map((name) => fields.get(name))),
    prevIndex: isHeartbeat ? null : number('prevlogentry'),
    prevTerm: isHeartbeat ? null : number('prevlogterm'),
    commit: isHeartbeat ? null : number('leadercommitindex'),
    entries,
    // The goroutine for a follower may wake from its backoff after its leader has stepped down. It then sends
    // its old term with the current log and commit index.
    mayOutliveTerm: true,
  };
}

/** Leaves other requests as they are. The oldest releases have neither of these fields. */
export function asHashicorpVote(form: FormOf<'RequestVote'>, fields: Fields, path: string): typeof form {
  if (!fields.has('leadershiptransfer') && !(fields.has('protocolversion') && fields.has('candidate')))
    return form;
  // `electSelf` asks the servers that are listed before the candidate, and only then stores its own vote.
  // After a crash in between it may vote for another, which is safe, because it never campaigns in that term
  // again. A transfer of leadership is an election like any other, so its flag is no part of the channel.
  return { ...form, channel: path, mayPrecedeOwnVote: true };
}

/** A store returns empty data as nil or as empty bytes, and the time of an entry is not part of it. */
function comparable(entry: unknown): unknown {
  if (!isRecord(entry)) return entry;
  const fields = new Map(Object.entries(entry).map(([name, value]) => [flat(name), value]));
  const given = fields.get('type') ?? 0;
  const type =
    typeof given === 'string' ? flat(given).replace(/^log/, '') : (entryTypes[Number(given)] ?? given);
  const data = fields.get('data') ?? '';
  const content = type === 'configuration' ? (serversIn(data) ?? data) : data;
  const isEmpty = bytesAsText(content) === '';
  const command = type === 'command' ? content : { type, ...(!isEmpty && { data: content }) };
  return {
    index: fields.get('index'),
    term: fields.get('term'),
    command: command === content && isEmpty ? '' : command,
  };
}

/**
 * Each replica writes the first entry itself when it bootstraps, and many list themselves first. Those
 * entries mean the same, so the servers are sorted.
 */
function serversIn(data: unknown): readonly string[] | undefined {
  const bytes = typeof data === 'string' ? Buffer.from(data, 'base64') : data;
  const configuration = bytes instanceof Uint8Array ? packedValueIn(bytes) : undefined;
  const servers = isRecord(configuration) ? configuration['Servers'] : undefined;
  if (!Array.isArray(servers) || !servers.every(isRecord)) return undefined;
  return servers
    .map(
      ({ ID, Address, Suffrage }) =>
        `${String(ID)} at ${String(Address)}${Suffrage === 0 ? '' : ', no voter'}`,
    )
    .sort();
}
