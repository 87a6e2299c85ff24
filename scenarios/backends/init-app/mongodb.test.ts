import { expect, test } from 'vitest';
import { appOf, needing } from './project.test-support.ts';
import { scenarioText } from './scenario-text.ts';

test.each([
  [
    'MONGO_URI=mongodb+srv://ann:secret@x.example.net/shop?authSource=admin&w=1',
    'mongodb://mongo:27017/shop?w=1',
  ],
  ['MONGO_URI=mongodb://a:27017,b:27017/shop?replicaSet=main', 'mongodb://mongo:27017/shop?replicaSet=rs0'],
  ['DATABASE_URL=', 'mongodb://mongo:27017'],
  ['DB_HOST=localhost', 'mongo'],
])('%s leads to mongodb()', (line, address) => {
  const { servers, env } = appOf({ '.env.example': line }, needing('mongoose'));
  expect([servers.map(({ kind }) => kind), env.get(line.split('=')[0]!)]).toEqual([['mongodb'], address]);
});

test('the server knows the user that variables name, with the password that the programs get', () => {
  const example = 'MONGO_HOST=localhost\nMONGO_USER=ann\nMONGO_PASSWORD=hunter2-Xk81';
  const app = appOf({ '.env.example': example }, needing('mongodb'));
  const password = app.env.get('MONGO_PASSWORD')!;
  expect(password).not.toContain('hunter2');
  expect(scenarioText(app, 'stormglass')).toMatch(
    new RegExp(`mongodb\\(\\{\\s*users: \\{ ann: '${password}'`),
  );
});

test('a seed script runs in the set-up, without migrations', () => {
  const manifest = { ...needing('mongoose'), scripts: { start: 'node index.js', seed: 'node seed.js' } };
  expect(appOf({ 'index.js': '', 'seed.js': '' }, manifest).setup).toMatchObject([{ run: 'seed.js' }]);
});
