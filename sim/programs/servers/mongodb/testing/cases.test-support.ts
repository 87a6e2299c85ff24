import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';

export const casesFile = resolve('sim/programs/servers/mongodb/testing/cases.mjs');
export const casesText = readFileSync(casesFile, 'utf8');
export const featuresText = readFileSync(
  resolve('sim/programs/servers/mongodb/testing/features.mjs'),
  'utf8',
);

/** `real-mongodb.long.test.ts` checks that a real MongoDB gives these answers. */
export const answers = {
  upserts: 'twice true; by the key ok; with more 11000,ok',
  halfDone: 'true',
  stoppedHalfWay: '14 11,3,two',
  cursor: '0,1,2,3,5,6,0',
  indexOrder: '312,12,321-,13,13,-; 321,12,321-,13,13,-',
  uniqueIndexes:
    '11000; ok,ok,11000,ok,11000; 2; E11000 duplicate key error collection: uniqueIndexes.things index: b_1 dup key: { b: 1 }; {"b":1}; 86',
  partialIndexes: '1,1,1',
  branches: '3,3',
  keysOfElements: 'ok,ok,11000,2',
  conflicts:
    'ok; 112 TransientTransactionError; 251 TransientTransactionError; 112 TransientTransactionError; 0,1,2; 1,10,2,7; 0,1,2; 112 TransientTransactionError',
  caughtError: '11000; 251 TransientTransactionError; 0',
  indexesInTransaction: 'ok,ok,3,263',
  writeSkew: '0',
  plainWriteWaits: '50; 0; 6',
  retries: '1,1,2,225,2',
  batches: '1 1 1 1 3,4,5',
  badMessages: 'closed,closed,22,59,ok',
  oddMessages: 'ok,closed,closed,ok,15,closed,5739101',
  wrongFields: '40415,40415,ok,9,40415,9,14,40415,9,14,197,ok,40415,ok,2',
  nullInIndex: '21,213,12,123,12,123',
  badCommands: '40414,9,14,40414,2,2,72,67,52,0',
  lateMatch: '1,1,1,1,1,1,1,1,1,1,1,1,1,error 2,2,2,0,0,0,1',
  ties: 'false,true,true; false,true,true; false,false; true',
  indexChecks:
    '16755,16755,16755,16755,16755,16755,16755; ok,ok,ok,ok,ok,ok,ok; 13027,13068,ok,ok; 17262,17261,ok,ok; 16766,16766,ok; 171,171,ok; 67,ok,16764',
  catalogue:
    'ok; 112 TransientTransactionError; 112 TransientTransactionError; 24 TransientTransactionError; 1; 50740; 48; 72',
  notAllowed: '224,10334,9,9,323,323,ok,true',
  aboutServer: '0,true,rs0,23,true',
  tiesOfIndexes: '10,20,20,20',
  sameReplacement: '1,0',
  zones:
    '31 17:45+0545 5 2024-03-30T23:00:00.000Z 2024-03-31T11:00:00.000Z 2024-03-31T22:30:00.000Z 2024-03-31T23:30:00.000Z 2024-10-27T01:30:00.000Z 2024-10-27T00:30:00.000Z 0 13 2024-03-31T01:30:00.000Z 2024-10-27T01:30:00.000Z error 241 error 40485 2024-03-01T00:00:00.000Z',
  logarithms: '3 0.6931471805599453 3 0.22313016014842982 5.196152422706632 error 28761',
  statistics: '1,2,32,1',
  validators:
    '121,ok,121,121; 121,ok,ok,121; ok,ok,ok,ok; {validator:{n:{$gte:0}},validationLevel:moderate,validationAction:warn}',
  schemas:
    'ok properties>bsonType properties>pattern>minLength properties>minimum properties>multipleOf properties>uniqueItems properties>items>enum properties>oneOf properties>not additionalProperties 121 {failingDocumentId:1,details:{operatorName:$jsonSchema,schemaRulesNotSatisfied:[{operatorName:required,specifiedAs:{required:[name]},missingProperties:[name]}]}} 1 9',
  changedIndex: '5,9',
  merges:
    'ok 1/1/true,2/2; ok 1/1; ok 1/10/true,2/2; 11000 1/10/true,2/2; 13113 1/1/true; ok 1/12/true,2/2; 51183 1/10/true',
  events:
    '[[[list.1,2],[o.a,2],[p,{q:1}]],[gone],[],1,3]; [[[list,[1]],[o.a,3]],[],[],2,3]; none; replace,delete; true; drop,invalidate; [{db:events,coll:things}]; insert,update,update,replace,delete,drop,dropDatabase',
  resuming: '3,drop,invalidate; 1,2,3,drop,invalidate; 260; 4; 280; 20',
  waiting: '1,true',
};
