/**
 * Finds every write to the key of a lock between two grants that conflict. The name in a program's note says
 * nothing about the key: the lock `orders` may be the key `lock.orders`, or a row of a table. So the key is
 * whatever the holders wrote right before they noted their grants.
 */
import { group } from 'd3-array';
import type { Finding } from '../../properties/finding.ts';
import type { Request } from '../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../properties/run/run-record.ts';
import { changesData } from './data.ts';
import { foldAlike, foldRepeats } from './fold.ts';
import { keysOfLock, keysWrittenBy, isHeldByConnection } from './lock-keys.ts';
import { inOrderOfRun, type Line } from './log/line.ts';
import type { IsPinned, Row } from './rows.ts';

type RequestLine = Line & { readonly request: Request };

/** A holder may write other data, such as a fencing token, between taking the lock and noting the grant. */
const writesBeforeGrantMax = 8;
const unfoldedMax = 50;
/** The rules of `atMostHolders()`, whose evidence is the grants that a program noted with `record()`. */
const rulesOfHolders = ['too-many', 'paused-holder'];

/** Empty unless the finding cites several grants. The writes that made these grants are included. */
export function lockWritesOf(record: RunRecord, log: readonly Line[], finding: Finding): readonly Line[] {
  const isOfHolders = rulesOfHolders.includes(finding.rule ?? '');
  const grants = log.filter(
    ({ isEvidence, note }) =>
      isEvidence === true && note !== undefined && (isOfHolders || note.protocol?.name === 'lock.acquired'),
  );
  const lastGrant = grants.at(-1);
  if (lastGrant === undefined || grants.length < 2) return [];
  const before = log.filter((line) => inOrderOfRun(line, lastGrant) < 0);
  const writes = before.filter(isRequest).filter(({ request }) => keysWrittenBy(request).length > 0);
  const candidates = grants.map((grant) => writesBefore(record, before, writes, grant));
  const isLockKey = keysOfLock(
    candidates.map((lines) => lines.map(({ request }) => request)),
    writes.map(({ request }) => request),
  );
  const writesKey = ({ request }: RequestLine): boolean => keysWrittenBy(request).some(isLockKey);
  const taking = candidates.flatMap((lines) => lastWriteOfEachKey(lines.filter(writesKey)));
  const [first] = taking.toSorted(inOrderOfRun);
  if (first === undefined) return [];
  const ofKey = writes.filter((line) => inOrderOfRun(first, line) <= 0 && writesKey(line));
  const between = before.filter((line) => inOrderOfRun(first, line) <= 0);
  const found = new Set<Line>([
    ...ofKey,
    ...endsOfTransactions(between.filter(isRequest), ofKey),
    ...between.filter((line) => expires(line, ofKey) || endsConnection(line, taking)),
  ]);
  return between.filter((line) => found.has(line));
}

/** Polls and renewals that repeat are folded. Changes are folded only if there are very many. */
export function foldLockWrites(lines: readonly Line[], isCited: IsPinned): readonly Row[] {
  const isChange = ({ request }: Line): boolean => request === undefined || changesData(request);
  const rows = foldRepeats(lines, (line) => isCited(line) || isChange(line), true);
  return rows.length <= unfoldedMax ? rows : foldAlike(rows, isCited);
}

function isRequest(line: Line): line is RequestLine {
  return line.kind === 'request' && line.request !== undefined;
}

/** The last writes whose responses a holder had when it noted its grant, in the order of the responses. */
function writesBefore(
  { steps }: RunRecord,
  log: readonly Line[],
  writes: readonly RequestLine[],
  grant: Line,
): readonly RequestLine[] {
  const heardIn = ({ request }: RequestLine): number => steps.seq[request.heard] ?? Infinity;
  const own = log
    .filter(isRequest)
    .filter(({ request }) => request.asker === grant.host && request.askerSubprocess === grant.subprocess)
    .filter((line) => heardIn(line) <= grant.seq && inOrderOfRun(line, grant) < 0);
  // A lock service may keep its locks in a database, where it writes on behalf of the holder.
  const ofDatabases = writes.filter(({ request }) => request.facts.kind !== 'http');
  const passedOn = group(
    ofDatabases.flatMap((write) => write.request.above.map((id) => ({ id, write }))),
    ({ id }) => id,
  );
  const written = own
    .toSorted((a, b) => heardIn(a) - heardIn(b))
    .flatMap(
      (line) =>
        passedOn.get(line.request.id)?.map(({ write }) => write) ??
        (keysWrittenBy(line.request).length > 0 ? line : []),
    );
  const earlierNote = log.findLast(
    (line) => line.processes === grant.processes && line.seq < grant.seq && isOfSameLock(line, grant),
  );
  const recent = written.filter(({ seq }) => seq > (earlierNote?.seq ?? 0));
  return (recent.length > 0 ? recent : written).slice(-writesBeforeGrantMax);
}

function isOfSameLock({ note }: Line, grant: Line): boolean {
  const [own, granted] = [note?.protocol, grant.note?.protocol];
  if (granted === undefined || !('lock' in granted))
    return note !== undefined && note.name === grant.note?.name;
  return own !== undefined && 'lock' in own && own.lock === granted.lock;
}

function lastWriteOfEachKey(lines: readonly RequestLine[]): readonly RequestLine[] {
  const byKey = new Map<string, RequestLine>();
  for (const line of lines) for (const { name } of keysWrittenBy(line.request)) byKey.set(name, line);
  return [...byKey.values()];
}

/** A write in a transaction counts from its commit, which also frees the rows that the transaction locked. */
function endsOfTransactions(lines: readonly RequestLine[], ofKey: readonly RequestLine[]): readonly Line[] {
  const sessionOf = ({ processes, request }: RequestLine): string =>
    request.facts.hasConnectionTransactions === true ? `${processes} ${request.connection}` : processes;
  const ends = lines.filter(({ request }) =>
    ['commit', 'rollback'].includes(request.facts.transaction ?? ''),
  );
  return ofKey
    .filter(({ request }) => request.inTransaction === true)
    .flatMap(
      (write) =>
        ends.find((end) => sessionOf(end) === sessionOf(write) && inOrderOfRun(write, end) < 0) ?? [],
    );
}

function expires({ expiredKey }: Line, ofKey: readonly RequestLine[]): boolean {
  return (
    expiredKey !== undefined &&
    ofKey.some(({ request }) => request.used.some(({ key }) => key === expiredKey))
  );
}

/** A database frees an advisory lock, or a locked row, when the connection of its holder ends. */
function endsConnection(line: Line, taking: readonly RequestLine[]): boolean {
  const { host, peer, endedConnection } = line;
  return taking.some(
    ({ request }) =>
      isHeldByConnection(request) &&
      request.connection === endedConnection &&
      [request.asker, request.server].every((end) => end === host || end === peer),
  );
}
