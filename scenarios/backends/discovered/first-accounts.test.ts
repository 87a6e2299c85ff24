/** An account may need a collection or a role that nothing has made. */
import { expect, test } from 'vitest';
import { learningOf } from './learn.test-support.ts';
import { serverWith, storing, tokenLogin } from './programs.test-support.ts';

test('the first account goes into a collection that does not exist yet', async () => {
  const { working, edits } = await learningOf({
    server: serverWith(tokenLogin + storing('/notes', 'member')),
  });
  expect(working).toContain('POST /notes');
  expect(edits).toEqual(['a new row in users']);
});

test('a sign-up gets the row of the role that it looks for, and all its accounts share that', async () => {
  const { working, edits, summary } = await learningOf({
    server: serverWith(`${tokenLogin}${storing('/notes', 'member')}
      app.post('/register', async (req, res) => {
        const { email, password } = req.body;
        const roles = await table('roles').find({ name: 'sailor' }).toArray();
        if (roles.length !== 1) return refuse(res, 500, 'Not set up');
        await table('users').insertOne({ email, password: hashOf(password), role: roles[0]._id });
        res.status(201).json({ email });
      });`),
  });
  expect(working).toEqual(expect.arrayContaining(['POST /register', 'POST /notes']));
  expect(edits).toEqual(['a row with roles.name = "sailor"']);
  expect(summary).toContain('in the simulated database: a row with roles.name = "sailor".');
});

test('the first account gets its role, and what the functions of its model would give', async () => {
  const { working, edits, causes } = await learningOf({
    hasRealDriver: true,
    server: serverWith(`
      const mongoose = require('mongoose');
      mongoose.connect('mongodb://mongo/club', { autoCreate: false, autoIndex: false });
      const link = (ref) => ({ type: mongoose.Types.ObjectId, ref });
      mongoose.model('Role', { title: { type: String, required: true } });
      mongoose.model('Boat', { name: String });
      const User = mongoose.model('User', {
        _id: { type: String, default: () => 'user-' + crypto.randomUUID() },
        badge: { type: String, default: () => crypto.randomUUID() },
        email: String,
        password: String,
        role: { ...link('Role'), required: true },
        boat: link('Boat'),
      });
      app.post('/login', async (req, res) => {
        const user = await User.findOne({ email: req.body.email });
        if (!user || user.password !== req.body.password) return refuse(res, 401, 'Wrong password');
        res.json({ token: user._id + ':' + user.badge });
      });
      async function member(req, res, next) {
        const [id = '', badge] = (req.get('authorization') ?? '').slice(7).split(':');
        req.user = await User.findById(id).populate('role');
        req.user && req.user.badge === badge ? next() : refuse(res, 401, 'Log in first');
      }
      const only = (has) => (req, res, next) => (has(req.user) ? next() : refuse(res, 403, 'No'));
      ${storing('/notes', 'member')}
      ${storing('/rules', 'member', "only(({ role }) => role.title === 'warden')")}
      ${storing('/trips', 'member', 'only(({ boat }) => boat)')}`),
  });
  expect(working).toEqual(expect.arrayContaining(['POST /notes', 'POST /rules']));
  expect(edits).toEqual([
    'a new row in users with users.role = "admin" (with its row in roles)',
    'users.role = "warden" (with its row in roles)',
  ]);
  // A boat is no role.
  expect(causes).toEqual({ 'POST /trips': 'role' });
});

test('a first account gets the row that it must refer to, whatever its name', async () => {
  const { working, edits } = await learningOf({
    hasRealDriver: true,
    server: serverWith(`
      const mongoose = require('mongoose');
      mongoose.connect('mongodb://mongo/club');
      const Deck = mongoose.model('Deck', { title: { type: String, required: true } });
      const deck = { type: mongoose.Schema.Types.ObjectId, ref: 'Deck', required: true };
      const User = mongoose.model('User', { email: String, password: String, deck });
      app.post('/login', async ({ body: { email, password } }, res) => {
        const user = await User.findOne({ email });
        const isKnown = user && user.password === password && (await Deck.findById(user.deck));
        isKnown ? res.json({ token: user.id }) : refuse(res, 401, 'Wrong password');
      });
      async function member(req, res, next) {
        (await User.findById(req.get('authorization')?.slice(7)).catch(() => null)) ? next() : refuse(res, 401, 'No');
      }
      ${storing('/notes', 'member')}`),
  });
  expect(working).toContain('POST /notes');
  expect(edits).toEqual(['a new row in users with users.deck = "admin" (with its row in decks)']);
});

test('a login that serves two tables gets a first account in the one without a sign-up', async () => {
  const { working, edits } = await learningOf({
    hasRealDriver: true,
    server: serverWith(`
      const mongoose = require('mongoose');
      mongoose.connect('mongodb://mongo/club');
      const fields = { email: String, password: String, isConfirmed: { type: Boolean, default: false } };
      const Guest = mongoose.model('Guest', fields);
      const Clerk = mongoose.model('Clerk', { ...fields, rank: { type: String, enum: ['junior', 'chief'] } });
      const find = async (filter) => (await Guest.findOne(filter)) ?? (await Clerk.findOne(filter));
      app.post('/register', async ({ body: { email, password } }, res) => {
        await Guest.create({ email, password });
        res.status(201).json({ email });
      });
      app.post('/login', async ({ body: { email, password } }, res) => {
        const user = await find({ email });
        user && user.password === password ? res.json({ token: user.id }) : refuse(res, 401, 'Wrong password');
      });
      async function member(req, res, next) {
        const _id = req.get('authorization')?.slice(7);
        req.user = mongoose.isObjectIdOrHexString(_id) && (await find({ _id }));
        if (!req.user) return refuse(res, 401, 'Log in first');
        req.user.isConfirmed ? next() : refuse(res, 401, 'Confirm your address');
      }
      const chief = (req, res, next) => (req.user.rank === 'chief' ? next() : refuse(res, 403, 'No'));
      ${storing('/notes', 'member')}
      ${storing('/rules', 'member', 'chief')}`),
  });
  expect(working).toEqual(expect.arrayContaining(['POST /notes', 'POST /rules']));
  expect(edits).toEqual(expect.arrayContaining(['a new row in clerks', 'clerks.rank = "chief"']));
});

test('a guard that refuses the account of the set-up gets a new account', async () => {
  const only = (role: string): string =>
    `(req, res, next) => (req.user.role === '${role}' ? next() : refuse(res, 403, 'No'))`;
  const { working, edits } = await learningOf({
    server: serverWith(
      tokenLogin + storing('/rules', 'member', only('chief')) + storing('/calls', 'member', only('clerk')),
    ),
    seed: `
      const password = require('node:crypto').createHash('sha256').update('Tide7-table').digest('hex');
      await table('users').insertOne({ email: 'ada@example.com', password, role: 'chief' });`,
  });
  expect(working).toEqual(expect.arrayContaining(['POST /rules', 'POST /calls']));
  expect(edits).toEqual(['a new row in users', 'users.role = "clerk"']);
});
