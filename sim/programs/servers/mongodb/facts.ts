/** States what commands and their results mean to checkers and timelines. */
import type {
  FieldAccess,
  PauseWords,
  RequestFacts,
  ResultFacts,
  StatementWrite,
} from '../../../../core/observe-requests.ts';
import { shortShape } from '../../../../core/text/shapes.ts';
import type { DescribedRequest } from '../../wire/protocol.ts';

export interface ParsedCommand {
  /** As the shell would write it: `orders.updateOne({"n":1}, {…})`. */
  readonly text: string;
  /** Null: it is about no collection. */
  readonly collection: string | null;
  /** The shell's name for it: `updateOne`. */
  readonly method: string;
  /** The plain values that its filter asks for, or that its only new document has. */
  readonly where: { readonly [field: string]: string };
  /** As in `RequestFacts`. */
  readonly collation?: string | undefined;
  readonly access?: FieldAccess | undefined;
  readonly isWrite: boolean;
  readonly isUpsert: boolean;
  /** The command sets fields, or replaces a whole document. */
  readonly replaces: boolean;
  /** The command reads its own collection, and writes to this one. */
  readonly merge?: { readonly into: string; readonly replaces: boolean } | undefined;
  /** The command waits for the events of a change stream. */
  readonly waits?: boolean;
}

const ROUTINE = ['create', 'createIndexes', 'listIndexes', 'listCollections', 'killCursors'];
const ENDS = new Map<string, 'commit' | 'rollback'>([
  ['commitTransaction', 'commit'],
  ['abortTransaction', 'rollback'],
]);

function pauseWords(paused: string, stopped: string): PauseWords {
  const change = '{writer} wrote to the same collection at {committed}';
  return {
    paused: `${paused}, and yielded to other commands for a moment`,
    stoppedFirst: `${stopped}, yielded to other commands`,
    stoppedLater: `${stopped}, yielded to other commands`,
    waited: 'had to wait for an open transaction',
    overtaken: `It began at {began}, and ${change}`,
    overtakenUnseen: `Its search at {began} had found no document, and ${change}. An upsert does not search again before it inserts`,
  };
}
const UPSERT_PAUSES = pauseWords('found no document', 'found no document, and then, before its insert');
const OTHER_PAUSES = pauseWords('was half done', 'and then, between two documents');

export function describeCommand(command: ParsedCommand): DescribedRequest {
  const { text, collection, method, where, isWrite, isUpsert, replaces, merge, waits, collation } = command;
  const transaction = ENDS.get(method);
  const facts: RequestFacts = {
    kind: 'statement',
    name: collection === null ? method : `${collection}.${method}`,
    shape: shortShape(shapeOf(text)),
    effect: isWrite ? 'writes' : 'reads',
    syntax: 'call',
    touches: [
      ...(collection === null ? [] : [{ name: collection, where, replaces }]),
      ...(merge === undefined ? [] : [{ name: merge.into, where: {}, replaces: merge.replaces }]),
    ],
    // The writes of a transaction are noted at its commit, so those that were rolled back do not count.
    notesChanges: true,
    readsThenWrites: isUpsert || merge !== undefined,
    pauseWords: isUpsert ? UPSERT_PAUSES : OTHER_PAUSES,
    ...(transaction !== undefined && { transaction }),
    ...(collation !== undefined && { collation }),
    ...(command.access && { access: command.access }),
    ...(waits === true && { blocks: true, mayPoll: true, mayTakeJob: true }),
    ...(ROUTINE.includes(method) && { routine: 'required' }),
  };
  return { text, facts };
}

/** With `?` for each value, and without the fields of new documents, which vary. */
function shapeOf(text: string): string {
  return text
    .replace(/^([^(]+\.insert\w+)\(.*$/s, '$1(?)')
    .replace(
      /("(?:[^"\\]|\\.)*")(:)?|-?\b\d[\d.e+-]*|\b(?:true|false|null)\b/g,
      (_, name: string, colon?: string) => (colon === undefined ? '?' : `${name.slice(1, -1)}: `),
    )
    .replace(/\?(?:,\?)+/g, '?');
}

const STATUSES = new Map<string, ResultFacts['status']>([
  ['', 'failed'],
  ['COMMIT', 'committed'],
  ['ROLLBACK', 'rolled-back'],
]);

/**
 * @param done `FOUND`, `CHANGED 1`, `COMMIT`, `ROLLBACK`, `NOTHING` for a wait without events, or empty
 * @param places at which it could pause
 */
export function describeResult(command: ParsedCommand, done: string, places = 0): ResultFacts {
  const { collection, method, merge } = command;
  const hasWritten = done.startsWith('CHANGED');
  const isEmpty = done === 'CHANGED 0' || done === 'NOTHING';
  const hasChanged = hasWritten && !isEmpty;
  const target = merge?.into ?? collection;
  const label = merge === undefined ? `${collection}.${method}` : `$merge into ${merge.into}`;
  const writes =
    hasWritten && target !== null ? [{ kind: kindOfWrite(method), target, label, hasChanged }] : [];
  // A read never pauses, so timelines need not know that it was a query.
  return { status: STATUSES.get(done) ?? 'done', hasChanged, isEmpty, isQuery: false, stops: places, writes };
}

function kindOfWrite(method: string): StatementWrite['kind'] {
  if (/delete/i.test(method)) return 'removal';
  return method.startsWith('insert') ? 'row' : 'change';
}
