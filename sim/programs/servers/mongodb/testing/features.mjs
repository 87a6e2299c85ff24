/** Further cases of `cases.mjs`: time zones, validators, `$merge`, change streams and statistics. */
import { setTimeout as sleep } from 'node:timers/promises';

const json = (value) => JSON.stringify(value).replaceAll('"', '');
const codeOf = (promise) =>
  promise.then(
    () => 'ok',
    ({ code }) => code,
  );

async function evaluate(things, expressions) {
  await things.insertOne({});
  const results = [];
  for (const value of expressions)
    results.push(
      await things
        .aggregate([{ $project: { value } }])
        .next()
        .then(
          (doc) => json(doc.value),
          ({ code }) => `error ${code}`,
        ),
    );
  return results.join(' ');
}

/** The driver sends nothing before the first read. */
async function opened(watched, pipeline = [], options = {}) {
  const stream = watched.watch(pipeline, { maxAwaitTimeMS: 50, ...options });
  const first = await stream.tryNext();
  const events = first === null ? [] : [first];
  /** @returns the new events */
  return async () => {
    for (let event; !stream.closed && (event = await stream.tryNext()) !== null;) events.push(event);
    return events.splice(0);
  };
}
const typesOf = (events) => events.map(({ operationType }) => operationType).join() || 'none';

export const features = {
  zones({ things }) {
    // In Oslo the clocks went forward on 31 March 2024 at 01:00 UTC, and back on 27 October.
    const [timezone, eve, date] = [
      'Europe/Oslo',
      new Date('2024-03-30T23:30Z'),
      new Date('2024-03-31T12:00Z'),
    ];
    return evaluate(things, [
      { $dayOfMonth: { date: eve, timezone } },
      { $dateToString: { date, timezone: 'Asia/Kathmandu', format: '%H:%M%z' } },
      { $getField: { field: 'hour', input: { $dateToParts: { date, timezone: 'US/Pacific' } } } },
      { $dateTrunc: { date, unit: 'day', timezone } },
      { $dateTrunc: { date, unit: 'hour', binSize: 6, timezone } },
      { $dateAdd: { startDate: eve, unit: 'day', amount: 1, timezone } },
      { $dateAdd: { startDate: eve, unit: 'hour', amount: 24, timezone } },
      { $dateSubtract: { startDate: new Date('2024-10-28T01:30Z'), unit: 'day', amount: 1, timezone } },
      { $dateAdd: { startDate: new Date('2024-10-26T00:30Z'), unit: 'day', amount: 1, timezone } },
      { $dateDiff: { startDate: eve, endDate: date, unit: 'day', timezone } },
      { $dateDiff: { startDate: eve, endDate: date, unit: 'hour', timezone } },
      { $dateFromParts: { year: 2024, month: 3, day: 31, hour: 2, minute: 30, timezone } },
      { $dateFromString: { dateString: '2024-10-27T02:30', timezone } },
      { $dateFromString: { dateString: '2024-10-27T02:30Z', timezone } },
      { $hour: { date, timezone: 'europe/oslo' } },
      { $toDate: '2024-03' },
    ]);
  },
  logarithms: ({ things }) =>
    evaluate(things, [
      { $log10: 1_000 },
      { $ln: 2 },
      { $log: [8, 2] },
      { $exp: -1.5 },
      { $pow: [3, 1.5] },
      { $log10: 0 },
    ]),
  async statistics({ db, things }) {
    await things.insertMany([{ _id: 1 }, { _id: 'two' }]);
    const { collections, objects, dataSize, indexes } = await db.stats();
    return [collections, objects, dataSize, indexes];
  },
  async validators({ db, things }) {
    await things.insertMany([
      { _id: 'bad', n: -1 },
      { _id: 'good', n: 1 },
    ]);
    const lines = [];
    for (const options of [
      { validator: { n: { $gte: 0 } } },
      { validationLevel: 'moderate' },
      { validationAction: 'warn' },
    ]) {
      await db.command({ collMod: 'things', ...options });
      lines.push([
        await codeOf(things.insertOne({ n: -1 })),
        await codeOf(things.insertOne({ n: -1 }, { bypassDocumentValidation: true })),
        await codeOf(things.updateOne({ _id: 'bad' }, { $inc: { n: -1 } })),
        await codeOf(things.findOneAndUpdate({ _id: 'good' }, { $set: { n: -1 } })),
      ]);
    }
    return [...lines, json((await db.listCollections().next()).options)].join('; ');
  },
  async schemas({ db }) {
    const $jsonSchema = {
      required: ['name'],
      additionalProperties: false,
      properties: {
        _id: {},
        name: { bsonType: 'string', minLength: 2, pattern: '^[A-Z]' },
        age: { type: 'number', minimum: 0, exclusiveMinimum: true, multipleOf: 0.1 },
        tags: { uniqueItems: true, maxItems: 2, items: { enum: ['a', 'b'] } },
        id: { oneOf: [{ bsonType: 'int' }, { minimum: 5 }], not: { enum: [3] } },
      },
    };
    const people = await db.createCollection('people', { validator: { $jsonSchema } });
    const rulesIn = (info) =>
      [...JSON.stringify(info).matchAll(/"operatorName":"(\w+)"/g)].map(([, name]) => name).join('>');
    const results = [];
    for (const more of [
      { age: 0.3, tags: ['a', 'b'], id: 1 },
      { name: 1 },
      { name: 'a' },
      { age: 0 },
      { age: 0.25 },
      { tags: ['a', 'a'] },
      { tags: ['c'] },
      { id: 7 },
      { id: 3 },
      { other: 1 },
    ])
      results.push(
        await people.insertOne({ name: 'Ann', ...more }).then(
          () => 'ok',
          ({ errInfo }) => rulesIn(errInfo),
        ),
      );
    return [
      ...results,
      await people.insertOne({ _id: 1 }).catch(({ code, errInfo }) => `${code} ${json(errInfo)}`),
      await people.countDocuments({ $jsonSchema }),
      await codeOf(db.createCollection('other', { validator: { $jsonSchema: { type: 'integer' } } })),
    ].join(' ');
  },
  async changedIndex({ db, things }) {
    await things.createIndex({ at: 1 }, { expireAfterSeconds: 5 });
    const reply = await db.command({
      collMod: 'things',
      index: { keyPattern: { at: 1 }, expireAfterSeconds: 9 },
    });
    return [reply.expireAfterSeconds_old, (await things.indexes())[1].expireAfterSeconds];
  },
  async merges({ db, things }) {
    await things.insertMany([1, 2].map((n) => ({ _id: n, n })));
    const sums = db.collection('sums');
    const lines = [];
    for (const options of [
      {},
      { whenMatched: 'replace', whenNotMatched: 'discard' },
      { whenMatched: 'keepExisting' },
      { whenMatched: 'fail' },
      { whenNotMatched: 'fail' },
      { let: { more: '$n' }, whenMatched: [{ $set: { n: { $add: ['$n', '$$more', '$$new.n'] } } }] },
      { on: 'n' },
    ]) {
      await sums.deleteMany({});
      await sums.insertOne({ _id: 1, n: 10, old: true });
      const code = await codeOf(things.aggregate([{ $merge: { into: 'sums', ...options } }]).toArray());
      lines.push(`${code} ${(await sums.find().toArray()).map((doc) => Object.values(doc).join('/'))}`);
    }
    return lines.join('; ');
  },
  async events({ client, db, things }) {
    const options = { fullDocument: 'updateLookup', fullDocumentBeforeChange: 'whenAvailable' };
    await db.command({ collMod: 'things', changeStreamPreAndPostImages: { enabled: true } });
    const all = await opened(things, [], options);
    const deletes = await opened(db, [{ $match: { operationType: 'delete' } }, { $project: { ns: 1 } }]);
    const everywhere = await opened(client, [{ $match: { 'ns.db': db.databaseName } }]);
    const text = 'long enough for a difference';
    await things.insertOne({ _id: 1, list: [1], o: { a: 1, text }, gone: 1 });
    await things.updateOne(
      { _id: 1 },
      { $push: { list: 2 }, $set: { 'o.a': 2, 'p.q': 1 }, $unset: { gone: 1 } },
    );
    await things.updateOne({ _id: 1 }, [{ $set: { 'o.a': 3, list: [1] } }]);
    const updates = (await all())
      .slice(1)
      .map(({ updateDescription: { updatedFields, ...rest }, fullDocument, fullDocumentBeforeChange }) =>
        json([
          Object.entries(updatedFields).sort(),
          ...Object.values(rest),
          fullDocumentBeforeChange.o.a,
          fullDocument.o.a,
        ]),
      );
    const session = client.startSession();
    session.startTransaction();
    await things.replaceOne({ _id: 1 }, { n: 1 }, { session });
    await things.deleteOne({ _id: 1 }, { session });
    const early = await all();
    await session.commitTransaction();
    const committed = await all();
    await db.dropDatabase();
    const ends = [
      typesOf(await all()),
      json((await deletes()).map(({ ns }) => ns)),
      typesOf(await everywhere()),
    ];
    return [
      ...updates,
      typesOf(early),
      typesOf(committed),
      committed.every(({ txnNumber }) => txnNumber > 0),
      ...ends,
    ].join('; ');
  },
  async resuming({ client, things }) {
    const all = await opened(things);
    const session = client.startSession();
    await things.insertOne({ _id: 1 }, { session });
    await things.insertMany([{ _id: 2 }, { _id: 3 }]);
    await things.drop();
    await things.insertOne({ _id: 4 });
    const tokens = (await all()).map(({ _id }) => _id);
    const from = (options, pipeline) =>
      opened(things, pipeline, options)
        .then((read) => read())
        .then(
          (events) => events.map((event) => event.documentKey?._id ?? event.operationType),
          ({ code }) => code,
        );
    return [
      await from({ resumeAfter: tokens[1] }),
      await from({ startAtOperationTime: session.operationTime }),
      await from({ resumeAfter: tokens[4] }),
      await from({ startAfter: tokens[4] }),
      await from({ startAfter: tokens[4] }, [{ $unset: '_id' }]),
      await from({}, [{ $limit: 1 }]),
    ].join('; ');
  },
  async waiting({ things }) {
    const stream = things.watch([], { maxAwaitTimeMS: 20_000 });
    const [next, began] = [stream.next(), Date.now()];
    await sleep(500);
    await things.insertOne({ _id: 1 });
    const { documentKey } = await next;
    await stream.close();
    return [documentKey._id, Date.now() - began < 10_000];
  },
};
