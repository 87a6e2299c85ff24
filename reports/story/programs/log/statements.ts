/** SQL statements that did not run at one moment: when each began, and what it missed from then on. */
import { mongoCallIn } from '../../../../properties/data/mongodb.ts';
import { hasStatements } from '../../../../properties/data/step.ts';
import { hostName } from '../../../../properties/run/hosts.ts';
import type { Request } from '../../../../properties/run/requests.ts';
import { countWhile, type RunRecord } from '../../../../properties/run/run-record.ts';
import { instant } from '../../../words/figures.ts';
import { changesData, sharesData } from '../data.ts';

/** A statement that stopped, and went on later. */
export interface Stopped {
  /** The step in which it stopped first, and the index of that note in `record.observations`. */
  readonly step: number;
  readonly observed: number;
  /** The story says: `took its snapshot, and gave way to other statements`. Null if a fault tells that. */
  readonly how: string | null;
  /** A sentence without its full stop about the first change of its data that another statement made. */
  readonly meanwhile?: string;
  /** The request of that change, if a story must show it. */
  readonly rival?: string;
}

/** A statement that changed data, and the moment from which others see that. */
interface Commit {
  readonly write: Request;
  readonly step: number;
  readonly observed: number;
}

const writesRows = /^\s*(with\b.*\b)?(insert|update|delete|merge)\b/is;
const locksRows = /\bfor\s+(update|share|no\s+key|key\s+share)\b/i;
/** A statement that waits for one of these takes its snapshot afterwards. */
const locksTable = /(^|;)\s*(lock|alter|create|drop|truncate|reindex|refresh|vacuum|cluster)\b/i;

/** Whether its effect comes when it ends. A plain read has it at its snapshot. */
export function actsAtEnd(request: Request): boolean {
  const { stopped, waitedFor, text, answer } = request;
  if (stopped === undefined) return false;
  const isPlainRead = answer?.startsWith('SELECT') === true && !changesData(request) && !locksRows.test(text);
  return waitedFor !== undefined || stopped.by === 'trigger' || !isPlainRead;
}

/** Whether it is one SQL statement that writes and has a subquery, or an upsert of MongoDB. */
export function readsThenWrites({ protocol, text }: Request): boolean {
  if (protocol === 'mongodb') return mongoCallIn(text)?.isUpsert === true;
  return protocol === 'postgres' && writesRows.test(text) && /\bselect\b/i.test(text) && !/;\s*\S/.test(text);
}

/** By request. A short pause in which nothing happened to the statement's data is left out. */
export function stoppedIn(record: RunRecord, requests: readonly Request[]): ReadonlyMap<string, Stopped> {
  const stopped = requests.filter(actsAtEnd);
  if (stopped.length === 0) return new Map();
  const commits = commitsIn(requests);
  const tableLocks = requests.filter(
    ({ protocol, text }) => protocol === 'postgres' && locksTable.test(text),
  );
  const upTo = (observed: number): number =>
    countWhile(commits.length, (i) => commits[i]!.observed < observed);
  return new Map(
    stopped.flatMap((request): [string, Stopped][] => {
      const { step, observed, by } = request.stopped!;
      const between = commits.slice(upTo(observed), upTo(request.ran?.observed ?? observed));
      const missed = between.find(({ write }) => sharesData(write, request));
      if (missed === undefined && request.waitedFor === undefined) return [];
      const how = by === 'trigger' ? null : howWords(record, request);
      if (missed === undefined) return [[request.id, { step, observed, how }]];
      const isBlind = readsOldData(request, tableLocks);
      const meanwhile = meanwhileWords(record, request, missed, isBlind);
      const rival = (isBlind || by === 'trigger') && { rival: missed.write.id };
      return [[request.id, { step, observed, how, meanwhile, ...rival }]];
    }),
  );
}

/** `worker-2's connection 1`. Empty: it waited for no lock. */
export function holderWords(record: RunRecord, { waitedFor = [] }: Request): string {
  return waitedFor.map((holder) => connectionWords(record, holder)).join(' and ');
}

function connectionWords(
  record: RunRecord,
  { asker, connection }: Pick<Request, 'asker' | 'connection'>,
): string {
  return `${hostName(asker, record)}'s connection ${connection}`;
}

function howWords(record: RunRecord, request: Request): string {
  if (request.protocol === 'mongodb' && request.waitedFor !== undefined)
    return 'had to wait for an open transaction';
  if (request.protocol === 'mongodb')
    return `${readsThenWrites(request) ? 'found no document' : 'was half done'}, and gave way to other commands for a moment`;
  const holders = holderWords(record, request);
  const paused = 'took its snapshot, and gave way to other statements for a moment';
  const waited = `had to wait for a lock${holders === '' ? '' : ` of ${holders}`}`;
  if (request.waitedFor === undefined) return paused;
  return request.stopped!.by === 'lock' ? waited : `${paused}. Then it ${waited}`;
}

/** Whether it writes what a subquery has read in its first snapshot. One that locks rows reads them again. */
function readsOldData(request: Request, tableLocks: readonly Request[]): boolean {
  const { text, waitedFor = [] } = request;
  const isOfHolder = (one: Request): boolean =>
    waitedFor.some(({ asker, connection }) => one.asker === asker && one.connection === connection);
  return readsThenWrites(request) && !locksRows.test(text) && !tableLocks.some(isOfHolder);
}

function meanwhileWords(
  record: RunRecord,
  { stopped, protocol }: Request,
  { write, step }: Commit,
  isBlind: boolean,
): string {
  const [began, committed] = [stopped!.step, step].map((one) => instant(record.steps.at[one]!));
  if (protocol === 'mongodb') {
    const change = `${hostName(write.asker, record)} wrote to the same collection at ${committed!}`;
    return isBlind
      ? `Its search at ${began!} had found no document, and ${change}. An upsert does not search again before it inserts`
      : `It began at ${began!}, and ${change}`;
  }
  const fact = `It began at ${began!}, and ${connectionWords(record, write)} committed a change to the same table at ${committed!}`;
  return isBlind ? `${fact}. Its SELECT did not see that change: it read the snapshot from before` : fact;
}

/** In their order. */
function commitsIn(requests: readonly Request[]): readonly Commit[] {
  const open = new Map<string, Request[]>();
  const commits: Commit[] = [];
  for (const one of requests) {
    const { protocol, asker, server, connection, answer, ran } = one;
    if (!hasStatements(protocol) || ran === undefined) continue;
    const key = `${asker} ${server} ${connection}`;
    const writes = answer === 'ROLLBACK' ? [] : (open.get(key) ?? []);
    if (answer !== 'COMMIT' && changesData(one)) writes.push(one);
    const isCommitted = answer === 'COMMIT' || one.inTransaction !== true;
    open.set(key, isCommitted ? [] : writes);
    if (isCommitted) for (const write of writes) commits.push({ write, ...ran });
  }
  return commits.sort((a, b) => a.observed - b.observed);
}
