import { expect, test } from 'vitest';
import { attachServer, serverProgram } from '../index.ts';
import { drive } from '../store.test-support.ts';

const begin = `import mongodb from 'mongodb';
  const { MongoClient, ObjectId } = mongodb;
  const client = await MongoClient.connect('mongodb://server/shop');
  const users = client.db().collection('users');
  const session = client.startSession();
  await users.createIndex({ email: 1 }, { unique: true });
  await users.insertMany(['a', 'b'].map((email) => ({ email, at: new Date(0), teams: [new ObjectId()], own: { n: 1 } })));`;
const ID = 'a'.repeat(24);
const place = 'shop.users';

test('lists collections as tables, and edits them', async () => {
  await drive({ file: serverProgram('mongodb'), prepare: attachServer }, begin, ({ store, ask, restart }) => {
    const { columns, rows } = store.tables!()[0]!;
    expect(columns).toEqual([
      { name: '_id', type: 'objectId', isKey: true, isUnique: true },
      { name: 'email', type: 'text', isUnique: true },
      { name: 'at', type: 'timestamp' },
      { name: 'teams', type: 'objectId', isList: true },
      { name: 'own', type: 'json' },
    ]);
    const state = store.save();
    const where = { _id: (rows[0] as { _id: string })._id };
    const set = { at: '2020-01-01', teams: [ID], 'own.boss': ID };
    expect(store.edit!({ place, where, set, types: { 'own.boss': 'objectId' } })).toMatchObject({
      row: { email: 'a', own: { n: 1, boss: ID } },
    });
    const filter = `{ at: new Date('2020-01-01'), teams: new ObjectId('${ID}'), 'own.boss': new ObjectId('${ID}') }`;
    expect(ask(`users.countDocuments(${filter})`)).toBe(1);
    expect(store.edit!({ place, where: {}, set: { email: 'c' } })).toEqual({
      error: expect.stringContaining('E11000'),
    });
    expect(store.edit!({ place, where: { email: 'c' }, set: { n: 1 } })).toEqual({ error: 'no row matches' });
    expect(store.edit!({ place: 'shop.new', set: { n: 1 } })).toEqual({
      row: { _id: expect.any(String), n: 1 },
    });
    expect(state.changes().map((change) => change.place)).toEqual(['shop.new', place]);
    state.restore();
    expect(store.tables!()).toEqual([{ place, columns, rows }]);

    ask(`session.startTransaction(), users.updateOne({ email: 'a' }, { $set: { n: 1 } }, { session })`);
    expect(store.edit!({ place, where, set: { n: 2 } })).toEqual({ error: 'a transaction has locked it' });
    ask('session.abortTransaction()');
    store.edit!({ place, set: { email: 'kept' } });
    ask('sleep(50)');
    restart();
    expect(ask(`users.countDocuments({ email: 'kept' })`)).toBe(1);
  });
});
