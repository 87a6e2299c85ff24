/** A program for a real server and for the simulated one. It prints a line for each case that it is given. */
import { connect } from 'node:net';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { BSON, Long, MongoClient } from 'mongodb';
import { features } from './features.mjs';

const [address, ...names] = process.argv.slice(2);
const client = await MongoClient.connect(`mongodb://${address}/?replicaSet=rs0`);
/** Each case has its own. */
let db, things;
const numbered = (count) => Array.from({ length: count }, (_, n) => ({ _id: n, n }));
const outcome = (promise) =>
  promise.then(
    () => 'ok',
    (error) => [error.code, ...(error.errorLabels ?? [])].join(' '),
  );
const values = async (options) =>
  (await things.find({}, options).toArray())
    .map(({ n }) => n)
    .sort()
    .join();
function transaction() {
  const session = client.startSession();
  session.startTransaction();
  return { session };
}

/** @returns the code of the reply, or 'closed' */
async function sendRaw(length, body, { op = 2013, flags = 0, then = [] } = {}) {
  const [host, port = 27017] = address.split(':');
  const head = Buffer.alloc(20);
  for (const [i, word] of [length ?? 20 + body.length, 1, 0, op, flags].entries())
    head.writeInt32LE(word, 4 * i);
  const socket = connect(port, host).on('error', () => {});
  socket.write(Buffer.concat([head, body, ...then]));
  const reply = await new Promise((resolve) => socket.on('data', resolve).on('close', () => resolve(null)));
  if (reply === null) return 'closed';
  // An OP_REPLY has a longer header, and a checksum may follow the document.
  const doc = reply.subarray(reply[12] === 1 ? 36 : 21);
  return BSON.deserialize(doc, { allowObjectSmallerThanBufferSize: true }).code ?? 'ok';
}

const each = async (list, run) => {
  const results = [];
  for (const one of list) results.push(await run(one));
  return results;
};
const point = (...coordinates) => ({ type: 'Point', coordinates });

const cases = {
  ...features,
  async lateMatch() {
    await things.insertMany([
      { _id: 1, n: 2, o: { a: 1 } },
      { _id: 2, n: 0, o: { a: 0 } },
    ]);
    const r = { $divide: [1, '$n'] };
    const [set, match] = [{ $set: { r } }, { $match: { n: { $gt: 0 } } }];
    const lookUp = { $lookup: { from: 'none', localField: 'a', foreignField: 'b', as: 'z' } };
    const pipelines = [
      [set, match],
      [{ $project: { n: 1, r } }, match],
      [{ $project: { m: '$n', r } }, { $match: { m: { $gt: 0 } } }],
      [set, { $match: { r: { $gt: 0 }, n: { $gt: 0 } } }],
      [set, { $sort: { r: 1 } }, lookUp, { $unset: 'o' }, match],
      [set, { $limit: 5 }, match],
      [set, { $match: { $expr: { $gt: ['$n', 0] } } }],
      [{ $set: { 'o.r': r } }, { $match: { 'o.a': 1 } }],
      [match, { $match: { $expr: r } }],
      [{ $group: { _id: '$n', r: { $sum: r } } }, { $match: { _id: 2 } }],
      [{ $group: { _id: { m: '$n' }, r: { $sum: r } } }, { $match: { '_id.m': { $gt: 0 } } }],
      [{ $project: { m: '$n', r } }, { $match: { $or: [{ m: 2 }, { $expr: { $gt: ['$m', 5] } }] } }],
      // These must not move.
      [{ $group: { _id: '$none' } }, { $match: { _id: { $exists: true } } }],
      [set, { $match: { $or: [{ n: 2 }, { r: 7 }] } }],
      [{ $set: { n: 5 } }, match],
      [{ $set: { o: { a: 5 } } }, { $match: { 'o.a': 5 } }],
      [{ $project: { o: 1 } }, match],
      [{ $project: { n: 0 } }, match],
      [{ $sort: { n: 1 } }, { $limit: 1 }, match],
      [{ $set: { n: '$_id', m: '$n' } }, { $match: { n: 2, m: 0 } }],
    ];
    return each(pipelines, (pipeline) =>
      things
        .aggregate(pipeline)
        .toArray()
        .then(
          ({ length }) => length,
          ({ code }) => `error ${code}`,
        ),
    );
  },
  async ties() {
    await things.insertMany(numbered(60).map((doc) => ({ ...doc, rank: 1, indexed: 1 })));
    await things.createIndex({ indexed: 1 });
    const isComplete = async (read) =>
      new Set((await each([0, 10, 20, 30, 40, 50], read)).flat().map(({ n }) => n)).size === 60;
    const found = (sort) => (skip) => things.find({}, { sort, skip, limit: 10 }).toArray();
    const piped = ($sort) => ($skip) => things.aggregate([{ $sort }, { $skip }, { $limit: 10 }]).toArray();
    const sorts = [{ rank: -1 }, { indexed: 1 }, { rank: -1, _id: 1 }];
    const isSorted = (list) => list.every((one, i) => one === i);
    const groups = await things.aggregate([{ $sort: { n: 1 } }, { $group: { _id: '$n' } }]).toArray();
    const set = await things.aggregate([{ $group: { _id: 0, all: { $addToSet: '$n' } } }]).next();
    const [once, again] = await each([10, 10], found({ rank: -1 }));
    return [
      await each(sorts, (sort) => isComplete(found(sort))),
      await each(sorts, (sort) => isComplete(piped(sort))),
      [isSorted(groups.map(({ _id }) => _id)), isSorted(set.all)],
      JSON.stringify(once) === JSON.stringify(again),
    ].join('; ');
  },
  async tiesOfIndexes() {
    await things.insertMany(numbered(20).map((doc) => ({ ...doc, a: doc.n % 2, b: 1, tags: ['x', 'y'] })));
    await things.createIndexes([{ key: { a: 1, b: 1 } }, { key: { tags: 1, b: 1 } }]);
    const lookUp = { $lookup: { from: 'none', localField: 'a', foreignField: 'b', as: 'z' } };
    const pipelines = [
      [{ $match: { a: 1 } }, { $sort: { a: 1, b: 1 } }],
      [{ $match: { a: { $in: [0, 1] } } }, { $sort: { b: 1 } }],
      [{ $match: { tags: 'x' } }, { $sort: { b: 1 } }],
      [{ $match: {} }, lookUp, { $sort: { a: 1 } }],
    ];
    return each(pipelines, async (stages) => {
      const page = ($skip) => things.aggregate([...stages, { $skip }, { $limit: 5 }]).toArray();
      return new Set((await each([0, 5, 10, 15], page)).flat().map(({ n }) => n)).size;
    });
  },
  async sameReplacement() {
    await things.insertMany(numbered(1));
    return each(
      [{ n: 0 }, { _id: 0, n: 0 }],
      async (doc) => (await things.replaceOne({}, doc)).modifiedCount,
    );
  },
  async indexChecks() {
    for (const key of [
      { at: '2dsphere' },
      { flat: '2d' },
      { title: 'text' },
      { 'h.h': 'hashed' },
      { 'a.x': 1, 'a.y': 1 },
    ])
      await things.createIndex(key);
    const ring = [
      [0, 0],
      [1, 0],
      [1, 1],
    ];
    const polygon = (last) => ({ type: 'Polygon', coordinates: [[...ring, last]] });
    const groups = [
      [point(), point(37, -122), point('1', '2'), { coordinates: [] }, 'x', [1], polygon([0, 1])].map(
        (at) => ({ at }),
      ),
      [null, [], {}, point(1, 2, 3), [1, 2], { lng: 1, lat: 2 }, polygon([0, 0])].map((at) => ({ at })),
      [[1, 200], [1], [1, 2], 'x'].map((flat) => ({ flat })),
      ['en-US', null, 'EN', 'none'].map((language) => ({ language })),
      [{ h: [] }, [{ h: 1 }], { h: { a: [1] } }].map((h) => ({ h })),
      [{ x: [1], y: [] }, [{ x: [1], y: [2] }], [{ x: [1] }, { y: [2] }]].map((a) => ({ a })),
    ];
    const english = await db.createCollection('english', { collation: { locale: 'en' } });
    const specs = [
      [{ t: 'text' }],
      [{ t: 'text' }, { collation: { locale: 'simple' } }],
      [{ u: 'hashed' }, { unique: true }],
    ];
    return [
      ...(await each(groups, (docs) => each(docs, (doc) => outcome(things.insertOne(doc))))),
      await each(specs, (spec) => outcome(english.createIndex(...spec))),
    ].join('; ');
  },
  async catalogue() {
    const fresh = db.collection('fresh');
    const [first, second] = [transaction(), transaction()];
    for (const own of [first, second]) await fresh.insertOne({}, own);
    await things.insertMany([{ n: 3 }, { n: 9 }]);
    const results = await each([first, second], ({ session }) => outcome(session.commitTransaction()));
    const within = async (work) => {
      const own = transaction();
      results.push(await work(own));
      if (own.session.inTransaction()) await own.session.abortTransaction();
    };
    await within(async (own) => {
      await fresh.findOne({}, own);
      await things.createIndex({ n: 1 });
      return outcome(things.insertOne({}, own));
    });
    let building;
    await within(async (own) => {
      await things.updateOne({ n: 9 }, { $set: { n: 1 } }, own);
      building = things.createIndex({ z: 1 });
      await sleep(1_000);
      await within((late) => outcome(things.insertOne({}, late)));
      return (await things.findOne({ n: { $gt: 0 } }, own)).n;
    });
    await building;
    await within(async (own) => {
      const cursor = things.find({}, { ...own, batchSize: 1 });
      await cursor.next();
      await own.session.commitTransaction();
      return outcome(cursor.toArray());
    });
    await within((own) => outcome(db.createCollection('things', own)));
    const session = client.startSession();
    session.startTransaction({ readConcern: { level: 'linearizable' } });
    return [...results, await outcome(things.findOne({}, { session }))].join('; ');
  },
  async notAllowed() {
    const strictly = (command) => outcome(db.command({ ...command, apiVersion: '1', apiStrict: true }));
    await things.createIndex({ e: 1 }, { unique: true, collation: { locale: 'en', strength: 2 } });
    await things.insertOne({ e: 'A', s: 'x'.repeat(1e5) });
    const large = { $project: { all: { $map: { input: { $range: [0, 180] }, in: '$s' } } } };
    const lookUp = { $lookup: { from: 'none', let: { Id: '$_id' }, pipeline: [], as: 'all' } };
    return [
      await outcome(things.updateOne({ $and: [{ $expr: true }] }, { $inc: { n: 1 } }, { upsert: true })),
      await outcome(things.aggregate([large]).toArray()),
      await outcome(things.aggregate([lookUp]).toArray()),
      await outcome(things.findOne({}, { let: { Id: 1 } })),
      await strictly({ distinct: 'things', key: 'n' }),
      await strictly({ createIndexes: 'things', indexes: [{ key: { t: 'text' }, name: 't' }] }),
      await strictly({ count: 'things' }),
      await things.insertOne({ e: 'a' }).catch(({ keyValue }) => /^([\da-f]{2})+$/.test(keyValue.e)),
    ];
  },
  async aboutServer() {
    const ask = (command) => db.admin().command(command);
    return [
      (await ask({ connectionStatus: 1 })).authInfo.authenticatedUsers.length,
      (await ask({ getParameter: 1, featureCompatibilityVersion: 1 })).featureCompatibilityVersion.version >=
        '8.0',
      (await ask({ getCmdLineOpts: 1 })).parsed.replication.replSet,
      await outcome(ask({ replSetInitiate: {} })),
      (await ask({ serverStatus: 1 })).connections.current > 0,
    ];
  },
  async upserts() {
    const upsert = (into, filter) => outcome(into.updateOne(filter, { $inc: { n: 1 } }, { upsert: true }));
    const eightTimes = (into, filter) => Promise.all(Array.from({ length: 8 }, () => upsert(into, filter)));
    const unique = db.collection('unique');
    await unique.createIndex({ key: 1 }, { unique: true });
    const [plain, more] = [new Set(), new Set()];
    for (let key = 0; key < 10; key += 1) {
      await eightTimes(things, { key });
      for (const one of await eightTimes(unique, { key })) plain.add(one);
      for (const one of await eightTimes(unique, { key: -1 - key, n: { $ne: -1 } })) more.add(one);
    }
    return `twice ${(await things.countDocuments()) > 10}; by the key ${[...plain]}; with more ${[...more].sort()}`;
  },
  async halfDone() {
    await things.insertMany(numbered(300));
    const seen = new Set();
    for (let round = 0; round < 20; round += 1) {
      const update = things.updateMany({}, { $set: { round } });
      seen.add(await things.countDocuments({ round }));
      await update;
    }
    return [...seen].some((count) => count > 0 && count < 300);
  },
  async stoppedHalfWay() {
    await things.insertMany([{ n: 1 }, { n: 'two' }, { n: 3 }]);
    return `${await outcome(things.updateMany({}, { $inc: { n: 10 } }))} ${await values()}`;
  },
  async cursor() {
    await things.createIndex({ n: 1 });
    await things.insertMany(numbered(6));
    const seen = [];
    for await (const { _id } of things.find({ n: { $gte: 0 } }, { batchSize: 2 })) {
      if (seen.push(_id) !== 2) continue;
      await things.updateOne({ _id: 0 }, { $set: { n: 9 } });
      await things.updateOne({ _id: 4 }, { $set: { n: -1 } });
      await things.insertOne({ _id: 6, n: 6 });
    }
    return seen.join();
  },
  async indexOrder() {
    await things.insertMany([
      { n: 3, tags: [1, 9] },
      { n: 1, tags: [5, 6] },
      { n: 2, tags: 20 },
      { tags: [] },
    ]);
    const found = async (filter, sort) =>
      (await things.find(filter, { sort }).toArray()).map(({ n }) => n ?? '-').join('');
    const all = async () => [
      await found({ n: { $gt: 0 } }),
      await found({ n: { $lt: 3 } }, { n: 1 }),
      await found({}, { n: -1 }),
      await found({ n: { $in: [3, 1, 3] } }, { n: 1 }),
      await found({ tags: { $gt: 4, $lt: 7 } }, { n: 1 }),
      await found({ n: null }),
    ];
    const before = await all();
    await things.createIndexes([{ key: { n: -1 } }, { key: { tags: 1 } }]);
    await things.updateMany({ n: { $lt: 3 } }, { $inc: { n: -1 } });
    await things.updateMany({ n: { $lt: 2 } }, { $inc: { n: 1 } });
    return `${before}; ${await all()}`;
  },
  async uniqueIndexes() {
    await things.insertMany([{ a: 1 }, { a: 1 }]);
    const built = await outcome(things.createIndex({ a: 1 }, { unique: true }));
    await things.createIndex({ b: 1 }, { unique: true, partialFilterExpression: { isLive: true } });
    await things.createIndex(
      { c: 1 },
      { unique: true, sparse: true, collation: { locale: 'en', strength: 2 } },
    );
    const inserted = [];
    for (const doc of [
      { b: 1 },
      { b: 1, isLive: true },
      { b: 1, isLive: true },
      { c: 'Ann' },
      { c: ['x', 'ANN'] },
    ])
      inserted.push(await outcome(things.insertOne(doc)));
    const { message, keyValue } = await things.insertOne({ b: 1, isLive: true }).catch((error) => error);
    const renamed = await outcome(things.createIndex({ c: -1 }, { name: 'b_1' }));
    return [
      built,
      inserted,
      await things.countDocuments({ b: 1 }),
      message,
      JSON.stringify(keyValue),
      renamed,
    ].join('; ');
  },
  async partialIndexes() {
    await things.insertMany([{ n: 1, a: 'x', b: 'A', c: new Long(1) }]);
    const found = [];
    for (const [partialFilterExpression, filter, collation] of [
      [{ a: null }, {}],
      [{ b: 'a' }, { b: 'a' }, { locale: 'en', strength: 2 }],
      [{ c: { $type: 'int' } }, { c: 1 }],
    ]) {
      await things.createIndex({ n: 1 }, { partialFilterExpression });
      found.push(await things.countDocuments({ n: 1, ...filter }, { collation }));
      await things.dropIndexes();
    }
    return found;
  },
  async branches() {
    await things.createIndexes([{ key: { a: 1 } }, { key: { b: 1 } }]);
    await things.insertMany([{ a: 1, b: 1 }, { a: 1 }, { b: 1 }, { c: 1 }]);
    const count = (...$or) => things.countDocuments({ $or });
    return [await count({ a: 1 }, { b: 1 }), await count({ a: 1 }, { c: 1 })];
  },
  async keysOfElements() {
    await things.createIndex({ 'logins.site': 1, 'logins.id': 1 }, { unique: true });
    const add = (...pairs) =>
      outcome(things.insertOne({ logins: pairs.map(([site, id]) => ({ site, id })) }));
    const added = [await add(['a', 1], ['b', 2]), await add(['a', 2]), await add(['c', 3], ['b', 2])];
    return [...added, await things.countDocuments({ 'logins.site': 'a', 'logins.id': 2 })];
  },
  async conflicts() {
    await things.insertMany(numbered(3));
    const [first, second, third, fourth] = [transaction(), transaction(), transaction(), transaction()];
    const add = (_id, options) => outcome(things.updateOne({ _id }, { $inc: { n: 10 } }, options));
    await things.findOne({}, third);
    const results = [
      await add(0, first),
      await add(0, second),
      await outcome(second.session.commitTransaction()),
    ];
    await things.insertOne({ _id: 7, n: 7 }, first);
    results.push(await outcome(things.insertOne({ _id: 7 }, fourth)), await values(), await values(first));
    await first.session.commitTransaction();
    return [...results, await values(third), await add(0, third)].join('; ');
  },
  async caughtError() {
    await things.insertMany(numbered(1));
    const own = transaction();
    await things.insertOne({ _id: 5, n: 5 }, own);
    return [
      await outcome(things.insertOne({ _id: 0 }, own)),
      await outcome(own.session.commitTransaction()),
      await values(),
    ].join('; ');
  },
  async indexesInTransaction() {
    const own = transaction();
    const fresh = await db.createCollection('fresh', own);
    const results = [
      await outcome(fresh.createIndex({ a: 1 }, {}, own)),
      await outcome(fresh.createIndex({ b: 1 }, {}, own)),
    ];
    await own.session.commitTransaction();
    return [
      ...results,
      (await fresh.indexes()).length,
      await outcome(things.createIndex({ a: 1 }, {}, transaction())),
    ];
  },
  async writeSkew() {
    await things.insertMany(numbered(2));
    const both = [transaction(), transaction()];
    for (const own of both) await things.updateMany({}, { $inc: { n: 0 } }, own);
    for (const [_id, own] of both.entries()) await things.deleteOne({ _id }, own);
    for (const own of both) await own.session.commitTransaction();
    return things.countDocuments();
  },
  async plainWriteWaits() {
    await things.insertMany(numbered(1));
    const own = transaction();
    await things.updateOne({}, { $set: { n: 5 } }, own);
    const late = await outcome(things.updateOne({}, { $inc: { n: 100 } }, { maxTimeMS: 50 }));
    const waiting = things.updateOne({}, { $inc: { n: 1 } });
    const meanwhile = await Promise.race([waiting, sleep(300).then(values)]);
    await own.session.commitTransaction();
    await waiting;
    return [late, meanwhile, await values()].join('; ');
  },
  async retries() {
    await things.insertMany(numbered(1));
    const session = client.startSession();
    // The driver may have used this session before.
    const add = (number) =>
      db
        .command(
          {
            findAndModify: 'things',
            update: { $inc: { n: 1 } },
            new: true,
            txnNumber: new Long(1_000 + number),
          },
          { session },
        )
        .then(
          ({ value }) => value.n,
          ({ code }) => code,
        );
    return [await add(5), await add(5), await add(6), await add(5), await values()].join();
  },
  async batches() {
    const ordered = await things
      .insertMany([{ _id: 1, n: 1 }, { _id: 1 }, { _id: 2, n: 2 }])
      .catch((error) => error);
    const unordered = await things
      .insertMany([{ _id: 1 }, { _id: 3, n: 3 }], { ordered: false })
      .catch((error) => error);
    const { namespace } = things;
    const { upsertedCount, deletedCount } = await client.bulkWrite([
      { namespace, name: 'updateOne', filter: { n: 4 }, update: { $set: { a: 1 } }, upsert: true },
      { namespace, name: 'deleteMany', filter: { n: 1 } },
    ]);
    await things.insertOne({ n: 5 }, { writeConcern: { w: 0 } });
    await sleep(200);
    return [
      ordered.result.insertedCount,
      unordered.result.insertedCount,
      upsertedCount,
      deletedCount,
      await values(),
    ].join(' ');
  },
  async badMessages() {
    const ping = Buffer.concat([Buffer.of(0), BSON.serialize({ ping: 1, $db: 'admin' })]);
    const unknownType = Buffer.from(ping).fill(0x55, 5, 6);
    const answers = [
      await sendRaw(60_000_000, ping),
      await sendRaw(3, ping),
      await sendRaw(null, unknownType),
    ];
    return [
      ...answers,
      await outcome(db.command({ nonsense: 1 })),
      await outcome(db.command({ ping: 1 })),
    ].join();
  },
  async oddMessages() {
    const ping = Buffer.concat([Buffer.of(0), BSON.serialize({ ping: 1, $db: 'admin' })]);
    const pingHead = Buffer.from(Int32Array.of(20 + ping.length, 2, 0, 2013, 0).buffer);
    const withChecksum = (sum) => Buffer.concat([ping, Buffer.from(Uint32Array.of(sum).buffer)]);
    const query = Buffer.concat([Buffer.from('a.b\0'), Buffer.alloc(8), BSON.serialize({})]);
    return [
      await sendRaw(null, ping, { op: 77, then: [pingHead, ping] }),
      await sendRaw(null, ping, { op: 2002 }),
      await sendRaw(null, withChecksum(5), { flags: 1 }),
      await sendRaw(null, withChecksum(0xa8697e32), { flags: 1 }),
      await sendRaw(null, Buffer.concat([ping, Buffer.of(1, 99, 0, 0, 0, 97, 0)])),
      await sendRaw(null, Buffer.from('abc'), { op: 2004 }),
      await sendRaw(null, query, { op: 2004 }),
    ];
  },
  async wrongFields() {
    const codes = [];
    for (const command of [
      { find: 'things', limits: 1 },
      { find: 'things', limits: null },
      { find: 'things', limit: null, comment: [1], noCursorTimeout: true },
      { find: 'things', hint: 1 },
      { update: 'things', updates: [{ q: {}, u: {}, many: true }] },
      { update: 'things', updates: [{ q: {}, u: 1 }] },
      { insert: 'things', documents: [{ n: 1 }], ordered: 1 },
      { insert: 'things', documents: [{ n: 1 }], writeConcern: { journal: true } },
      { insert: 'things', documents: [{ n: 1 }], writeConcern: { w: -1 } },
      { killCursors: 'things', cursors: ['a'] },
      { createIndexes: 'things', indexes: [{ key: { n: 1 }, name: 'n', uniq: true }] },
      { hello: 1, anything: 1 },
    ])
      codes.push(await outcome(db.command(command)));
    // The command never reaches the transaction, so that goes on.
    const options = transaction();
    await things.insertOne({ n: 2 }, options);
    codes.push(await outcome(db.command({ find: 'things', limits: 1 }, options)));
    return [...codes, await outcome(options.session.commitTransaction()), await values()];
  },
  async nullInIndex() {
    await things.insertMany([
      { n: 1, a: null, b: 2 },
      { n: 2, b: 1 },
      { n: 3, a: 1, b: 0 },
    ]);
    const found = [];
    for (const options of [{}, { sparse: true }, { partialFilterExpression: { a: { $exists: true } } }]) {
      await things.createIndex(options.sparse ? { a: 1 } : { a: 1, b: 1 }, options);
      for (const a of [null, { $in: [1, null] }])
        found.push((await things.find({ a }).toArray()).map(({ n }) => n).join(''));
      await things.dropIndexes();
    }
    return found;
  },
  async badCommands() {
    await things.insertMany(numbered(1));
    const all = { q: {}, limit: 0 };
    const codes = [];
    for (const command of [
      { delete: 'things', deletes: [all, { limit: 0 }] },
      { delete: 'things', deletes: [{ q: {}, limit: 2 }] },
      { update: 'things', updates: [{ q: 'n', u: {} }] },
      { insert: 'things' },
      { find: 'things', maxTimeMS: 2 ** 40 },
      { find: 'things', readConcern: { level: 'high' } },
      { find: 'things', autocommit: false },
      { createIndexes: 'things', indexes: [{ key: { at: 1 }, name: 'at', expireAfterSeconds: 2 ** 60 }] },
    ])
      codes.push(await outcome(db.command(command)));
    return [...codes, await outcome(things.insertOne({ _id: { $a: 1 } })), await values()];
  },
};

for (const name of names) {
  db = client.db(name);
  things = await db.createCollection('things');
  console.log(String(await cases[name]({ client, db, things }).catch((error) => error)));
}
process.exit();
