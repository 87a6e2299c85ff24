/** Puts commands and replies into words, as MongoDB's shell would write them. */
import { MongoError } from './errors.ts';
import type { ParsedCommand } from './facts.ts';
import { fieldAccessOf } from './field-access.ts';
import { Fields } from './fields.ts';
import { toJson } from './values/text.ts';
import type { Doc, Value } from './values/value.ts';
import { docOf, isArray, isDoc } from './values/value.ts';

/** Checkers compare values, so they need longer ones than people. */
const TEXT_MAX = 4_000;
const DOCS_SHOWN = 5;

type ShellMethod = readonly [method: string, ...args: (Value | undefined)[]];

const WRITES = /^(insert|update|delete|findAndModify|bulkWrite)$/i;

/** A malformed command has only its name. */
export function parseCommand(command: Doc): ParsedCommand {
  const [name, subject] = [...command][0] ?? ['', null];
  const isWrite = WRITES.test(name);
  try {
    const [method, ...given] = callOf(name, new Fields(command, name));
    const args = given.filter((one) => one !== undefined);
    const collection = typeof subject === 'string' ? subject : null;
    const call = `${method}(${args.map(toJson).join(', ')})`;
    const [filter, update, options] = given;
    const merge = name === 'aggregate' ? mergeIn(command) : undefined;
    const statements = new Fields(command, name).each(`${name}s`).map(({ all }) => all);
    const [statement = command] = statements;
    const collation = statement.get('collation');
    return {
      text: cut(collection === null ? call.replace(/\(\)$/, '') : `${collection}.${call}`),
      collection,
      method,
      access: fieldAccessOf(name, command, statements),
      where: plainValuesOf(filter),
      ...(isDoc(collation) && { collation: toJson(collation) }),
      isWrite,
      isUpsert: isDoc(options) && options.get('upsert') === true,
      replaces: /replace/i.test(method) || [update].flat().some((one) => isDoc(one) && one.has('$set')),
      ...(merge !== undefined && { merge, isWrite: true }),
    };
  } catch (error) {
    if (!(error instanceof MongoError)) throw error;
    return {
      text: name,
      collection: null,
      method: name,
      where: {},
      isWrite,
      isUpsert: false,
      replaces: false,
    };
  }
}

/** For the `getMore` of a change stream. */
export function parseWait(command: Doc): ParsedCommand {
  const name = command.get('collection');
  const collection = typeof name === 'string' && !name.startsWith('$') ? name : null;
  const text = `${collection === null ? '' : `${collection}.`}watch().next()`;
  return { ...parseCommand(command), text, collection, method: 'watch', waits: true };
}

function mergeIn(command: Doc): ParsedCommand['merge'] {
  const spec = new Fields(command, 'aggregate').each('pipeline').at(-1)?.get('$merge');
  const [target, whenMatched = 'merge'] = isDoc(spec) ? [spec.get('into'), spec.get('whenMatched')] : [spec];
  const into = isDoc(target) ? target.get('coll') : target;
  if (typeof into !== 'string') return undefined;
  return { into, replaces: whenMatched === 'merge' || whenMatched === 'replace' };
}

function plainValuesOf(filter: Value | undefined): ParsedCommand['where'] {
  if (!isDoc(filter)) return {};
  const plain = [...filter].filter(([, value]) => value !== null && !isDoc(value) && !isArray(value));
  return Object.fromEntries(plain.map(([name, value]) => [name, String(JSON.parse(toJson(value)))]));
}

function callOf(name: string, fields: Fields): ShellMethod {
  const statements = fields.each(`${name}s`);
  const [first = fields] = statements;
  const upsert = first.flag('upsert') ? docOf({ upsert: true }) : undefined;
  if (statements.length > 1) return ['bulkWrite', statements.map(({ all }) => all)];
  switch (name) {
    case 'find':
      return [fields.count('limit') === 1 ? 'findOne' : 'find', fields.inner('filter').all];
    case 'insert': {
      const docs = fields.list('documents');
      return docs.length === 1 ? ['insertOne', docs[0]] : ['insertMany', docs];
    }
    case 'update': {
      const update = first.get('u');
      return [
        isReplacement(update) ? 'replaceOne' : first.flag('multi') ? 'updateMany' : 'updateOne',
        first.get('q'),
        update,
        upsert,
      ];
    }
    case 'delete':
      return [first.count('limit') === 1 ? 'deleteOne' : 'deleteMany', first.get('q')];
    case 'findAndModify': {
      const update = fields.get('update');
      const what = update === undefined ? 'Delete' : isReplacement(update) ? 'Replace' : 'Update';
      return [`findOneAnd${what}`, fields.inner('query').all, update, upsert];
    }
    case 'createIndexes':
      return [name, fields.each('indexes').map((one) => one.get('name') ?? null)];
    default:
      return [name, fields.get('pipeline') ?? fields.get('ops') ?? fields.get('key'), fields.get('query')];
  }
}

function isReplacement(update: Value | undefined): boolean {
  return isDoc(update) && [...update.keys()][0]?.startsWith('$') !== true;
}

/** `inserted 1`, the documents, or `error 11000: …` */
export function replyWords(name: string, reply: Doc): string {
  const fields = new Fields(reply, name);
  const [error] = reply.has('errmsg') ? [fields] : fields.each('writeErrors');
  if (error !== undefined) return `error ${error.count('code')}: ${cut(error.text('errmsg'))}`;
  const n = fields.count('n') ?? 0;
  switch (name) {
    case 'commitTransaction':
      return 'COMMIT';
    case 'abortTransaction':
      return 'ROLLBACK';
    case 'insert':
      return `inserted ${n}`;
    case 'delete':
      return `deleted ${n}`;
    case 'count':
      return String(n);
    case 'update': {
      const { length: inserted } = fields.list('upserted');
      return `matched ${n - inserted}, ${inserted > 0 ? `inserted ${inserted}` : `modified ${fields.count('nModified')}`}`;
    }
    case 'findAndModify': {
      const doc = cut(toJson(reply.get('value') ?? null));
      return fields.inner('lastErrorObject').get('upserted') === undefined ? doc : `inserted 1: ${doc}`;
    }
    default: {
      const cursor = fields.inner('cursor');
      const found = cursor.get('firstBatch') ?? cursor.get('nextBatch') ?? fields.get('values');
      return isArray(found) && name !== 'bulkWrite' ? listWords(found) : 'ok';
    }
  }
}

function listWords(found: readonly Value[]): string {
  const more = found.length > DOCS_SHOWN ? `, and ${found.length - DOCS_SHOWN} more` : '';
  return found.length === 0 ? 'nothing' : cut(found.slice(0, DOCS_SHOWN).map(toJson).join(', ')) + more;
}

export function cut(text: string): string {
  return text.length <= TEXT_MAX ? text : `${text.slice(0, TEXT_MAX)}…`;
}
