/**
 * The fields that each command may have, and their types. A real server was asked for each field name in the
 * sources of the official driver. Like that server, `hello` and a few other commands accept any field.
 */
import { MongoError } from '../errors.ts';
import { Fields } from '../fields.ts';
import type { Type } from '../values/types.ts';
import { typeOf } from '../values/types.ts';
import type { Doc, Value } from '../values/value.ts';
import { isArray, isDoc } from '../values/value.ts';

const number: readonly Type[] = ['long', 'int', 'decimal', 'double'];
const kinds = {
  number,
  flag: ['bool', ...number],
  bool: ['bool'],
  long: ['long'],
  string: ['string'],
  object: ['object'],
  array: ['array'],
  binData: ['binData'],
  timestamp: ['timestamp'],
  index: ['string', 'object', 'array'],
} satisfies Record<string, readonly Type[]>;

/** A list stands for an array whose elements follow its one rule. The command itself checks an `any`. */
type Rule = keyof typeof kinds | 'any' | Shape | [Rule];
type Shape = ReadonlyMap<string, Rule>;

/** @param names those of each kind, with spaces between them */
function shape(names: { [kind in Rule & string]?: string }, inner: Record<string, Rule> = {}): Shape {
  const plain = Object.entries(names).flatMap(([kind, list = '']) =>
    list.split(' ').map((name) => [name, kind as Rule] as const),
  );
  return new Map([...plain, ...Object.entries(inner)]);
}

const ofEveryCommand = shape(
  {
    bool: 'autocommit startTransaction apiStrict apiDeprecationErrors rawData',
    number: 'maxTimeMS',
    long: 'txnNumber',
    string: 'apiVersion',
    object: '$clusterTime $readPreference',
    any: '$db comment stmtId',
  },
  {
    lsid: shape({ binData: 'id uid' }),
    readConcern: shape({ string: 'level provenance', any: 'afterClusterTime atClusterTime afterOpTime' }),
    writeConcern: shape({ flag: 'j fsync', string: 'provenance', any: 'w wtimeout' }),
  },
);
const cursor = shape({ number: 'batchSize' });
const batch = {
  bool: 'ordered bypassEmptyTsReplacement',
  flag: 'bypassDocumentValidation',
  array: 'stmtIds',
  any: 'collectionUUID encryptionInformation',
};
const updates = shape({
  bool: 'upsert multi',
  object: 'q c sort collation',
  array: 'arrayFilters',
  any: 'u hint',
});
const deletes = shape({ object: 'q collation', any: 'limit hint' });

const shapes = new Map(
  Object.entries({
    insert: shape(batch, { documents: 'array' }),
    update: shape(batch, { let: 'object', updates: [updates] }),
    delete: shape(batch, { let: 'object', deletes: [deletes] }),
    bulkWrite: shape(batch, { let: 'object', errorsOnly: 'bool', ops: 'array', nsInfo: 'array', cursor }),
    findAndModify: shape({
      bool: 'singleBatch bypassEmptyTsReplacement',
      flag: 'upsert remove new bypassDocumentValidation',
      number: 'batchSize',
      object: 'query sort fields collation let',
      array: 'arrayFilters',
      any: 'update hint encryptionInformation',
    }),
    find: shape({
      bool: 'allowDiskUse allowPartialResults awaitData noCursorTimeout oplogReplay returnKey showRecordId singleBatch tailable',
      number: 'batchSize skip limit',
      object: 'filter sort projection collation let min max',
      any: 'hint collectionUUID encryptionInformation',
    }),
    aggregate: shape(
      {
        bool: 'allowDiskUse explain',
        flag: 'bypassDocumentValidation',
        object: 'collation let',
        array: 'pipeline',
        any: 'hint collectionUUID encryptionInformation',
      },
      { cursor },
    ),
    count: shape({
      number: 'skip',
      object: 'query collation',
      any: 'limit hint fields encryptionInformation',
    }),
    distinct: shape({ string: 'key', object: 'query collation', any: 'hint' }),
    getMore: shape({ number: 'batchSize', string: 'collection' }),
    killCursors: shape({}, { cursors: ['long'] }),
    create: shape({
      flag: 'capped temp autoIndexId',
      number: 'size max flags expireAfterSeconds',
      string: 'validationLevel validationAction viewOn',
      object:
        'collation storageEngine validator indexOptionDefaults timeseries encryptedFields changeStreamPreAndPostImages idIndex',
      array: 'pipeline',
      any: 'clusteredIndex',
    }),
    collMod: shape(
      {
        string: 'validationLevel validationAction',
        object: 'validator changeStreamPreAndPostImages',
        any: 'viewOn pipeline timeseries expireAfterSeconds cappedSize cappedMax dryRun collectionUUID',
      },
      {
        index: shape({
          string: 'name',
          object: 'keyPattern',
          number: 'expireAfterSeconds',
          flag: 'hidden unique prepareUnique forceNonUnique',
        }),
      },
    ),
    drop: shape({ any: 'collectionUUID' }),
    dropDatabase: shape({}),
    renameCollection: shape({ bool: 'stayTemp', string: 'to', any: 'dropTarget collectionUUID' }),
    listCollections: shape({ bool: 'nameOnly authorizedCollections', object: 'filter' }, { cursor }),
    listDatabases: shape({ bool: 'authorizedDatabases', flag: 'nameOnly', object: 'filter' }),
    createIndexes: shape({
      flag: 'ignoreUnknownIndexOptions',
      number: 'v',
      array: 'indexes',
      any: 'commitQuorum collectionUUID',
    }),
    dropIndexes: shape({ index: 'index', any: 'collectionUUID' }),
    listIndexes: shape({ flag: 'includeBuildUUIDs' }, { cursor }),
    commitTransaction: shape({ object: 'recoveryToken' }),
    abortTransaction: shape({ object: 'recoveryToken' }),
    endSessions: shape({}),
    buildInfo: shape({}),
    ping: shape({}),
  }).map(([name, own]): [string, Shape] => [name, new Map([...ofEveryCommand, ...own, [name, 'any']])]),
);

const ofStages = {
  $changeStream: shape({
    bool: 'allChangesForCluster showExpandedEvents showSystemEvents showRawUpdateDescription',
    string: 'fullDocument fullDocumentBeforeChange',
    object: 'resumeAfter startAfter',
    timestamp: 'startAtOperationTime',
  }),
  $merge: shape({ string: 'whenNotMatched', object: 'let', any: 'into on whenMatched' }),
};

/** The options of a stage that a command runs by itself. @throws MongoError */
export function fieldsOfStage(name: keyof typeof ofStages, spec: Value): Fields {
  check(spec, ofStages[name], name);
  return new Fields(spec as Doc, name);
}

/** @throws MongoError if the command has an unknown field, or one of a wrong type */
export function checkFields(name: string, command: Doc): void {
  check(command, shapes.get(name) ?? 'any', name);
}

function check(value: Value, rule: Rule, path: string): void {
  if (rule === 'any') return;
  if (typeof rule === 'string') demand(value, kinds[rule], path);
  else if (Array.isArray(rule)) {
    if (!isArray(value)) demand(value, kinds.array, path);
    else for (const element of value) check(element, rule[0], path);
  } else if (!isDoc(value)) demand(value, kinds.object, path);
  else
    for (const [name, inner] of value) {
      const innerRule = rule.get(name);
      if (innerRule === undefined)
        throw new MongoError('IDLUnknownField', `BSON field '${path}.${name}' is an unknown field.`);
      // Drivers send null for an option that is undefined.
      if (inner !== null) check(inner, innerRule, `${path}.${name}`);
    }
}

function demand(value: Value, types: readonly Type[], path: string): void {
  if (types.includes(typeOf(value))) return;
  const expected = types.length === 1 ? `type '${types[0]}'` : `types '[${types.join(', ')}]'`;
  const text = `BSON field '${path}' is the wrong type '${typeOf(value)}', expected ${expected}`;
  throw new MongoError('TypeMismatch', text);
}
