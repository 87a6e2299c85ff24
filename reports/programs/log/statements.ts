/** Statements that did not run at one moment: when each began, and what it missed from then on. */
import type { PauseWords } from '../../../core/observe-requests.ts';
import { countWhile } from '../../../core/text/count-while.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import type { Request } from '../../../properties/programs/requests/requests.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { instant } from '../../words/figures.ts';
import { changesData, sharesData } from '../data.ts';
import { askerName } from './processes.ts';

/** A statement that stopped, and went on later. */
export interface Stopped {
  /** The step in which it stopped first, and the index of that note in `record.observations`. */
  readonly step: number;
  readonly observed: number;
  /** The timeline says: `took its snapshot, and gave way to other statements`. Null if a fault tells that. */
  readonly how: string | null;
  /** A sentence without its full stop about the first change of its data that another statement made. */
  readonly meanwhile?: string;
  /** The request of that change, if a timeline must show it. */
  readonly rival?: string;
}

/** A statement that changed data, and the moment from which others see that. */
interface Commit {
  readonly write: Request;
  readonly step: number;
  readonly observed: number;
}

const plainWords: PauseWords = {
  paused: 'yielded to other statements for a moment',
  stoppedFirst: 'and then yielded to other statements',
  stoppedLater: 'and then yielded to other statements',
  waited: 'had to wait for a lock',
  overtaken: 'It began at {began}, and {writer} changed the same data at {committed}',
  overtakenUnseen: 'It began at {began}, and did not see that {writer} changed the same data at {committed}',
};

export function pauseWordsOf({ facts }: Request): PauseWords {
  return facts.pauseWords ?? plainWords;
}

/**
 * Whether a timeline shows it when it ends. A plain read that found nothing stands at its snapshot. One with
 * rows stands at its end, beside the change that it missed.
 */
export function actsAtEnd(request: Request): boolean {
  const { stopped, waitedFor, facts, result } = request;
  if (stopped === undefined) return false;
  const isPlainRead = result?.isQuery === true && !changesData(request) && facts.locks === undefined;
  return waitedFor !== undefined || stopped.by === 'trigger' || !isPlainRead || !result.isEmpty;
}

/**
 * Finds where statements stopped, by request. A short pause in which nothing happened to the statement's data
 * is left out.
 */
export function stoppedIn(record: RunRecord, requests: readonly Request[]): ReadonlyMap<string, Stopped> {
  const stopped = requests.filter(actsAtEnd);
  if (stopped.length === 0) return new Map();
  const commits = commitsIn(requests);
  const tableLocks = requests.filter(({ facts }) => facts.locks === 'table');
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
  const holders = holderWords(record, request);
  const { paused, waited: hadToWait } = pauseWordsOf(request);
  const waited = holders === '' ? hadToWait : `${hadToWait} of ${holders}`;
  if (request.waitedFor === undefined) return paused;
  return request.stopped!.by === 'lock' ? waited : `${paused}. Then it ${waited}`;
}

/** Whether it writes what a subquery has read in its first snapshot. One that locks rows reads them again. */
function readsOldData(request: Request, tableLocks: readonly Request[]): boolean {
  const { facts, waitedFor = [] } = request;
  const isOfHolder = (one: Request): boolean =>
    waitedFor.some(({ asker, connection }) => one.asker === asker && one.connection === connection);
  return facts.readsThenWrites === true && facts.locks !== 'rows' && !tableLocks.some(isOfHolder);
}

function meanwhileWords(
  record: RunRecord,
  request: Request,
  { write, step }: Commit,
  isBlind: boolean,
): string {
  const { overtaken, overtakenUnseen } = pauseWordsOf(request);
  const isOnConnection = write.facts.hasConnectionTransactions === true;
  const names: { readonly [name: string]: string } = {
    began: instant(record.steps.at[request.stopped!.step]!),
    writer: isOnConnection ? connectionWords(record, write) : askerName(record, write),
    committed: instant(record.steps.at[step]!),
  };
  return (isBlind ? overtakenUnseen : overtaken).replaceAll(/\{(\w+)\}/g, (_, name: string) => names[name]!);
}

/** Lists the commits in their order. */
function commitsIn(requests: readonly Request[]): readonly Commit[] {
  const open = new Map<string, Request[]>();
  const commits: Commit[] = [];
  for (const one of requests) {
    const { asker, server, connection, result, ran } = one;
    if (result === undefined || ran === undefined) continue;
    const key = `${asker} ${server} ${connection}`;
    const writes = result.status === 'rolled-back' ? [] : (open.get(key) ?? []);
    if (result.status !== 'committed' && changesData(one)) writes.push(one);
    const isCommitted = result.status === 'committed' || one.inTransaction !== true;
    open.set(key, isCommitted ? [] : writes);
    if (isCommitted) for (const write of writes) commits.push({ write, ...ran });
  }
  return commits.sort((a, b) => a.observed - b.observed);
}
