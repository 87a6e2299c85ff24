/** With `apiStrict`, the real server refuses what its Stable API does not have. */
import { MongoError } from '../errors.ts';
import type { Fields } from '../fields.ts';

/** From `listCommands` of a real server. */
const stable = `abortTransaction aggregate bulkWrite collMod commitTransaction count create createIndexes
  delete drop dropDatabase dropIndexes endSessions find findAndModify getMore hello insert killCursors
  listCollections listDatabases listIndexes ping renameCollection saslContinue saslStart
  update`.split(/\s+/);

/** @throws MongoError */
export function checkStable(name: string, fields: Fields): void {
  if (!stable.includes(name))
    throw new MongoError(
      'APIStrictError',
      `Provided apiStrict:true, but the command ${name} is not in API Version 1.`,
    );
  const indexes = name === 'createIndexes' ? fields.each('indexes') : [];
  if (indexes.some((index) => [...index.inner('key').all.values()].includes('text')))
    throw new MongoError('APIStrictError', 'text indexes cannot be created with apiStrict: true');
}
