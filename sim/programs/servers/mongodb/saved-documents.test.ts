import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { attachServer, serverProgram } from '../index.ts';
import type { Driver } from '../store.test-support.ts';
import { checkStore, drive } from '../store.test-support.ts';

const begin = `import mongodb from 'mongodb';
  const { Long, MongoClient } = mongodb;
  const client = await MongoClient.connect('mongodb://server/shop');
  const db = client.db();
  const [a, b] = [db.collection('a'), db.collection('b')];
  await a.insertMany([3, 1, 2].map((n) => ({ _id: n, n })));
  await a.createIndex({ n: 1 });
  async function dump() {
    const [rows, rest] = [[], []];
    for (const { name, options } of await db.listCollections().toArray()) {
      const collection = db.collection(name);
      for (const value of await collection.find().toArray()) rows.push({ place: 'shop.' + name, key: value._id, value });
      rest.push(name, options, await collection.indexes(), await collection.estimatedDocumentCount());
      rest.push(await collection.find({ n: { $gte: 0 } }).toArray());
    }
    return { rows, rest };
  }`;
const withMongo = (work: (driver: Driver) => void) =>
  drive({ file: serverProgram('mongodb'), prepare: attachServer }, begin, work);

const templates: ((c: string, id: number, n: number) => string)[] = [
  (c, id, n) => `${c}.insertOne({ _id: ${id}, n: ${n} })`,
  (c, id, n) => `${c}.insertMany([{ n: ${n} }, { _id: { id: ${id} }, n: [${n}, 9] }])`,
  (c, id, n) =>
    `${c}.updateOne({ _id: ${id} }, { $set: { n: ${n} } }, { upsert: true, writeConcern: { w: 1 } })`,
  (c, _, n) => `${c}.updateMany({ n: { $gt: ${n} } }, { $inc: { count: 1 } })`,
  (c, id) => `${c}.deleteOne({ _id: ${id} })`,
  (c, _, n) => `${c}.deleteMany({ n: { $lt: ${n} } })`,
  (c, _, n) => `${c}.createIndex({ n: 1 }, { unique: ${n % 2 === 0} })`,
  (c) => `${c}.dropIndexes()`,
  (c, _, n) => `db.command({ collMod: '${c}', validator: { n: { $ne: ${n} } } }).then(() => 0)`,
  (c, id) =>
    [`${c}.drop()`, `${c}.rename('b', { dropTarget: true }).then(() => 0)`, 'db.dropDatabase()'][id] ?? '0',
  (c, id, n) => `client.withSession((session) => session.withTransaction(async () => {
    await ${c}.deleteOne({ _id: ${id} }, { session });
    await a.insertOne({ _id: ${id}, n: ${n} }, { session });
  }))`,
];
const writes = fc
  .tuple(fc.constantFrom(...templates), fc.constantFrom('a', 'a', 'b'), fc.nat(5), fc.nat(5))
  .map(([template, ...values]) => template(...values));

test('after any commands, the changes are exact and each state comes back, also after a power cut', async () => {
  await withMongo((driver) => {
    const { ask, store, restart } = driver;
    const [dump, state] = [ask('dump()'), store.save()];
    checkStore(driver, writes, 4);
    state.restore();
    expect(ask('dump()')).toEqual(dump);
    ask(`a.insertOne({ _id: 'not durable yet' }, { writeConcern: { w: 1 } })`);
    const later = store.save();
    ask('a.deleteOne({ _id: 3 })');
    const laterChanges = [{ place: 'shop.a', key: 3, before: { _id: 3, n: 3 } }];
    expect(later.changes()).toEqual(laterChanges);
    state.restore();
    ask(`b.insertOne({ _id: 'undone' }, { writeConcern: { w: 1 } })`);
    later.restore();
    const laterDump = ask('dump()');
    expect(laterDump.rows.map(({ key }: { key: unknown }) => key)).toEqual([3, 1, 2, 'not durable yet']);
    restart();
    expect(ask('dump()')).toEqual(laterDump);
    expect(() => later.restore()).toThrow('its server has stopped or restarted');
  });
});

test('unique keys, cursors and types survive; an open transaction is refused, but not listed', async () => {
  await withMongo(({ ask, store }) => {
    ask(`b.insertOne({ _id: 1, mail: 'x', n: 1 }).then(() => b.createIndex({ mail: 1 }, { unique: true }))`);
    const state = store.save();
    ask(`(globalThis.cursor = a.find().batchSize(1)).next()`);
    ask(`b.dropIndexes().then(() => b.insertOne({ _id: 2, mail: 'x', n: Long.MAX_VALUE }))`);
    ask(`b.updateOne({ _id: 1 }, { $set: { n: new Long(1) } }).then(() => a.deleteOne({ _id: 1 }))`);
    ask(
      `(globalThis.session = client.startSession(), session.startTransaction(), a.deleteMany({}, { session }))`,
    );
    const first = { _id: 1, mail: 'x', n: 1 };
    expect(state.changes()).toEqual([
      { place: 'shop.a', key: 1, before: { _id: 1, n: 1 } },
      { place: 'shop.b', key: 1, before: first, after: first },
      { place: 'shop.b', key: 2, after: { _id: 2, mail: 'x', n: '9223372036854775807' } },
    ]);
    expect(() => store.save()).toThrow('cannot be saved: a transaction is open');
    expect(() => state.restore()).toThrow('cannot be put back: a transaction is open');
    ask('session.abortTransaction()');
    state.restore();
    expect(ask('cursor.toArray().then((docs) => docs.map(({ _id }) => _id))')).toEqual([1, 2]);
    expect(ask(`b.insertOne({ mail: 'x' })`).error).toMatch(/^E11000/);
  });
});

test('a waiting change stream is no obstacle, and a restore removes the events that it undoes', async () => {
  await withMongo(({ ask, store }) => {
    ask(
      `(globalThis.seen = [], void a.watch().on('change', ({ documentKey }) => seen.push(documentKey._id)))`,
    );
    ask(`(globalThis.other = a.watch()).tryNext().then(() => (globalThis.token = other.resumeToken))`);
    const state = store.save();
    ask(`a.insertOne({ _id: 'undone' })`);
    state.restore();
    ask(`a.insertOne({ _id: 'later' })`);
    expect(ask(`a.watch([], { resumeAfter: token }).next()`).documentKey).toEqual({ _id: 'later' });
    expect(ask('seen')).toEqual(['undone', 'later']);
  });
});

test('a command that has given way is an obstacle', async () => {
  await withMongo(({ ask, store, world }) => {
    ask(`void b.insertMany(Array.from({ length: 500 }, (_, n) => ({ n })))`);
    while (store.obstacle() === null && world.step());
    expect(store.obstacle()).toBe('a command is running');
  });
});

test('saving and listing keep the hash of a run', async () => {
  const codes = await fc.sample(writes, { seed: 1, numRuns: 15 });
  const hashOf = (saves: boolean) =>
    withMongo(({ ask, store }) => {
      for (const code of codes) {
        const state = saves ? store.save() : null;
        ask(code);
        state?.changes();
      }
    });
  expect(await hashOf(true)).toBe(await hashOf(false));
});

test('it lists its unique indexes', () =>
  withMongo(({ ask, store }) => {
    ask('b.createIndex({ team: 1, user: -1 }, { unique: true })');
    expect(store.uniqueKeys!().filter(({ fields }) => fields[0] !== '_id')).toEqual([
      { place: 'shop.b', fields: ['team', 'user'] },
    ]);
  }));
