/** Some mistakes of a scenario show only after a right password. */
import { expect, test } from 'vitest';
import { seedWith, serverWith, signUp, storing, tokenLogin } from '../../discovered/programs.test-support.ts';
import { smallDriver } from '../../discovered/small-driver.test-support.ts';
import { needing, type Files } from '../project.test-support.ts';
import { searching } from './search.test-support.ts';

const found = searching();

/** @param statements run after a right password */
function serverThatRuns(statements: string): Files {
  const login = tokenLogin.replace('const token =', `${statements}; const token =`);
  const errors = 'app.use((error, req, res, next) => refuse(res, 500, error.message));';
  return {
    'src/server.js': serverWith(`${login}${signUp}${storing('/notes', 'member')}${errors}`),
    'src/node_modules/mongodb/index.js': smallDriver,
  };
}

test('a variable that only a login uses gets the form with which that works', async () => {
  const { env, tried } = await found(
    {
      ...serverThatRuns(`
        if (process.env.JWT_PRIVATE_KEY.includes('BEGIN')) throw new Error('The private key must be symmetric');
        if (!process.env.BADGE_ISSUER) throw new Error('"issuer" must be a string');
        new Date(Date.now() + process.env.STAY * 1000).toISOString()`),
      '.env.example': 'JWT_PRIVATE_KEY=\nSTAY=1d\nREST=5m',
    },
    needing('express', 'mongodb'),
  );
  expect(tried.login?.entrances.toSorted()).toEqual(['POST /login', 'POST /register']);
  expect(env).toMatchObject({ BADGE_ISSUER: 'made-up', STAY: '1800000', REST: '5m' });
});

test('a mail to a fixed provider reaches the simulated server, and a script adds rows unasked', async () => {
  const { tried, titles, setUp } = await found(
    {
      ...serverThatRuns(`
        const transport = require('nodemailer').createTransport({ service: 'gmail', secure: true });
        await transport.sendMail({ from: 'club@example.com', to: email, text: 'Welcome back' })`),
      'tools/fill.mjs': seedWith("\nawait db.collection('harbours').insertOne({ name: 'North' });"),
      'tools/unused.js': 'exports.add = (db) => db.insertOne({}).then(() => db.close());',
    },
    needing('express', 'mongodb', 'nodemailer'),
  );
  expect(tried.login?.entrances).toContain('POST /login');
  expect([setUp, titles]).toEqual([
    ['tools/fill.mjs'],
    ['src/server.js', 'with tools/fill.mjs in the set-up', 'a login'],
  ]);
});

test('a program that drops its data at each start does so only in the set-up', async () => {
  const server = serverWith(`
    if (process.env.NODE_ENV === 'development')
      db.dropDatabase().then(() => table('harbours').insertOne({ name: 'North' }));
    ${storing('/notes')}`);
  const { app, env } = await found({ 'src/server.js': server }, needing('express', 'mongodb'));
  expect([env['NODE_ENV'], app.replicas]).toEqual(['production', 2]);
  expect(app.setup.map((job) => job.env.get('NODE_ENV'))).toEqual(['development']);
});
