/**
 * States what statements and their results mean to checkers and timelines. Only this file, `sql.ts` and
 * `fixes/` read SQL for its meaning.
 */
import type {
  PauseWords,
  RequestFacts,
  ResultFacts,
  RowFacts,
  StatementWrite,
  Touched,
} from '../../../../core/observe-requests.ts';
import { shortShape } from '../../../../core/text/shapes.ts';
import type { DescribedRequest } from '../../wire/protocol.ts';
import { cachedByText } from './by-text.ts';
import { readsAndWrites } from './sql.ts';

export interface ParsedStatement {
  readonly text: string;
  readonly values: readonly string[];
  readonly isPreparation?: boolean;
}

const OVERTAKEN = 'It began at {began}, and {writer} committed a change to the same table at {committed}';
const PAUSE_WORDS: PauseWords = {
  paused: 'took its snapshot, and yielded to other statements for a moment',
  stoppedFirst: 'took its snapshot, and then, before its first write or lock, yielded to other statements',
  stoppedLater: 'took its snapshot, and then, between two rows, yielded to other statements',
  waited: 'had to wait for a lock',
  overtaken: OVERTAKEN,
  overtakenUnseen: `${OVERTAKEN}. Its SELECT did not see that change: it read the snapshot from before`,
};

const cachedFacts = cachedByText(factsOfText);

export function describeStatement(statement: ParsedStatement): DescribedRequest {
  const { text, values } = statement;
  const facts = cachedFacts(text);
  const rows = facts.isControl === true ? null : readsAndWrites(text, values);
  if (rows === null) return { ...statement, facts };
  const effect = rows.kind === 'select' ? 'reads' : 'writes';
  return { ...statement, facts: { ...facts, effect, rows, touches: [touchedBy(rows)] } };
}

function touchedBy({ kind, table, where, set }: RowFacts): Touched {
  const given = Object.entries(set).filter((one): one is [string, string] => one[1] !== null);
  return {
    name: table,
    where: kind === 'insert' ? Object.fromEntries(given) : where,
    replaces: kind === 'update' && given.length > 0,
  };
}

const WRITES = /^\s*(with\b.*\b)?(insert|update|delete|merge)\b/is;
const TABLE = /\b(?:from|join|update|into)\s+"?([a-z_][\w.]*)"?/gi;
const CONTROL =
  /^\s*(begin|start|commit|end|rollback|abort|savepoint|release|set|reset|show|discard|listen|unlisten|notify|deallocate)\b/i;
const LOCKS_ROWS = /\bfor\s+(update|share|no\s+key|key\s+share)\b/i;
/** A statement that waits for one of these takes its snapshot afterwards. */
const LOCKS_TABLE = /(^|;)\s*(lock|alter|create|drop|truncate|reindex|refresh|vacuum|cluster)\b/i;

function factsOfText(text: string): RequestFacts {
  const shape = shapeOf(text);
  const name = /^\w*/.exec(shape)![0].toUpperCase();
  const writes = WRITES.test(text);
  const tables = new Set([...text.matchAll(TABLE)].map(([, table]) => table!));
  // Without a table, it may call a function that reads any.
  const namesTable = /\b(from|into|update)\b/i.test(text);
  return {
    kind: 'statement',
    name,
    shape: shortShape(shape),
    effect: writes ? 'writes' : 'reads',
    syntax: 'sql',
    touches: [...tables].map((table) => ({ name: table, where: {}, replaces: false })),
    hasConnectionTransactions: true,
    isControl: CONTROL.test(text),
    readsThenWrites: writes && /\bselect\b/i.test(text) && !/;\s*\S/.test(text),
    pauseWords: PAUSE_WORDS,
    mayPoll: /^(SELECT|UPDATE\b.*\bRETURNING)\b/is.test(text),
    ...(namesTable && { identifiers: [...new Set(text.toLowerCase().match(/"[^"]*"|[^\s"(),;=]+/g))] }),
    ...(name === 'INSERT' && { action: 'appends' }),
    ...(name === 'LISTEN' && { action: 'subscribes' }),
    ...(name === 'NOTIFY' && { action: 'publishes' }),
    ...(LOCKS_ROWS.test(text) && { locks: 'rows' }),
    ...(LOCKS_TABLE.test(text) && { locks: 'table' }),
    ...(isRoutine(text) && { routine: 'required' }),
    ...partInTransaction(text, shape),
  };
}

const COMMENT_OR_VALUE =
  /(--[^\n]*|\/\*.*?\*\/)|("(?:[^"]|"")*")|'(?:[^']|'')*'|(?<![\w$])\$?\d+(?:\.\d+)?\b/gs;

/** `UPDATE jobs SET state = ? WHERE id = ?`. A list of values, or of rows, counts as one. */
export function shapeOf(text: string): string {
  return text
    .replace(COMMENT_OR_VALUE, (_, comment?: string, name?: string) => (comment ? ' ' : (name ?? '?')))
    .replace(/\s+/g, ' ')
    .replace(/(?<=[=(,] ?)-\?/g, '?')
    .replace(/\?(?: ?, ?\?)+/g, '?')
    .replace(/(\([^()]*\))(?: ?, ?\1)+/g, '$1')
    .replace(/(?<=\bsavepoint )\S+/gi, '*')
    .replace(/[; ]+$/, '')
    .trim();
}

const SAVEPOINT =
  /^\s*(?<verb>savepoint|rollback\s+(?:(?:work|transaction)\s+)?to(?:\s+savepoint)?)\s+(?<name>[^\s;]+)/i;

function partInTransaction(text: string, shape: string): Pick<RequestFacts, 'transaction' | 'savepoint'> {
  const { verb, name } = SAVEPOINT.exec(text)?.groups ?? {};
  if (verb !== undefined && name !== undefined)
    return { transaction: /^savepoint/i.test(verb) ? 'savepoint' : 'rollback-to-savepoint', savepoint: name };
  if (/^(BEGIN|START TRANSACTION)\b/i.test(shape)) return { transaction: 'begin' };
  if (/^(COMMIT|END)\b/i.test(shape)) return { transaction: 'commit' };
  return /^(ROLLBACK|ABORT)\b(?!.* TO )/i.test(shape) ? { transaction: 'rollback' } : {};
}

const READS_CATALOG =
  /\bFROM\s+\(?"?(pg_catalog|information_schema|pg_(type|range|namespace|class|attribute|extension))\b/i;
const ASKS_ABOUT_SERVER =
  /^(SHOW \w+|SELECT (\* FROM )?(version\(\)|current_(schema|database)\(\)|1( ?\+ ?1)?( AS \w+)?))?$/i;
/** Other settings, such as a timeout or a search path, change what statements do. */
const SETS_FORMAT =
  /^SET (SESSION )?(time ?zone|names|client_\w+|standard_conforming_strings|\w+style|application_name|extra_float_digits)\b/i;

function isRoutine(text: string): boolean {
  const statements = text.split(';').map((one) => one.trim());
  return (
    READS_CATALOG.test(text) ||
    statements.every((one) => ASKS_ABOUT_SERVER.test(one) || SETS_FORMAT.test(one))
  );
}

const CHANGES_SCHEMA = /^(CREATE|ALTER|DROP|TRUNCATE)\b/;

/**
 * @param done the command tag, such as `UPDATE 1`; of several statements, joined by commas; empty: it failed
 */
export function describeResult(
  { text }: ParsedStatement,
  done: string,
  touched: number | undefined,
): ResultFacts {
  const hasChanged = changes(text, done);
  return {
    status: statusOf(done),
    hasChanged,
    isEmpty: done.endsWith(' 0'),
    isQuery: done.startsWith('SELECT'),
    stops: stopsOf(done, touched ?? (hasChanged ? 1 : 0)),
    writes: done === '' ? [] : writesOf(text, done),
  };
}

function statusOf(done: string): ResultFacts['status'] {
  if (done === '') return 'failed';
  if (done.includes('ROLLBACK')) return 'rolled-back';
  return done === 'COMMIT' ? 'committed' : 'done';
}

const WRITE_INSIDE = /\b(INSERT INTO|UPDATE \S+( \S+){0,2} SET|DELETE FROM|MERGE INTO)\b/i;
const hasWriteInside = cachedByText((text) => WRITE_INSIDE.test(text.replace(/\s+/g, ' ')));

function changes(text: string, done: string): boolean {
  if (CHANGES_SCHEMA.test(done)) return true;
  if (!/ [1-9]\d*$/.test(done)) return false;
  return !done.startsWith('SELECT') || hasWriteInside(text);
}

/**
 * The tag counts first, because `touched` includes the rows of catalogs, and those that foreign keys lock.
 */
function stopsOf(done: string, touched: number): number {
  if (CHANGES_SCHEMA.test(done)) return 0;
  const changed = /^(?:INSERT 0|UPDATE|DELETE|MERGE) ([1-9]\d*)$/.exec(done)?.[1];
  return changed === undefined ? touched : Number(changed);
}

const NAME = String.raw`(?:"[^"]+"|\w+)`;
const WRITE = new RegExp(
  String.raw`(?<!\b(?:FOR|DO|KEY|ON|THEN) )\b(INSERT INTO|UPDATE|DELETE FROM|MERGE INTO) (?:ONLY )?(${NAME}(?:\.${NAME})?)`,
  'gi',
);

const writesInText = cachedByText((text) => {
  const mayWrite = /\b(insert|update|delete|merge)\b/i.test(text);
  const code = mayWrite ? text.replaceAll(/'(?:[^']|'')*'|--[^\n]*/g, ' ').replaceAll(/\s+/g, ' ') : '';
  return { all: [...code.matchAll(WRITE)], mayUpdate: /\bDO UPDATE\b/i.test(code) };
});

function writesOf(text: string, done: string): readonly StatementWrite[] {
  if (/^(CREATE|ALTER|DO)\b/.test(done)) return [];
  const { all, mayUpdate } = writesInText(text);
  const hasChanged = / [1-9]\d*(,|$)/.test(done);
  // The tag counts only the rows that the main statement has added.
  const adds = all.length === 1 && /\bINSERT 0 /.test(done) && !mayUpdate;
  return all.map(([, words, name]) => {
    const [verb, target] = [words!.toUpperCase(), name!.replaceAll('"', '').replace(/^public\./, '')];
    const kind = verb === 'DELETE FROM' ? 'removal' : adds ? 'row' : 'change';
    return { kind, target, label: `${verb} ${target}`, hasChanged };
  });
}
