import { expect, test } from 'vitest';
import { learningOf } from './learn.test-support.ts';
import { serverWith, signUp, tokenLogin } from './programs.test-support.ts';

test.each([
  ['logout', "table('sessions').deleteOne({ token })"],
  ['logout', "table('sessions').updateOne({ token }, { $set: { isOver: true } })"],
  ['logout', "table('revoked').insertOne({ hash: hashOf(token) })"],
  ['works', "table('sessions').updateOne({ token }, { $set: { cart: req.body.name } })"],
  ['works', "table('users').updateOne({ _id: req.user._id }, { $inc: { points: 1 } })"],
  ['works', "table('tickets').insertOne({ token })"],
])('%s: a route that does %s', async (state, write) => {
  const { counted } = await learningOf({
    server: serverWith(`${tokenLogin}${signUp}
      const isOn = async (req, res, next) =>
        (await table('revoked').findOne({ hash: hashOf(req.get('authorization').slice(7)) })) ? refuse(res, 403, 'Over') : next();
      app.post('/orders', member, isOn, (req, res) => refuse(res, 422, 'Closed'));
      app.post('/x', member, async (req, res) => {
        const token = req.get('authorization').slice(7);
        await ${write};
        res.sendStatus(204);
      });`),
  });
  expect(counted('writes')).toContain(`${state} POST /x`);
});
