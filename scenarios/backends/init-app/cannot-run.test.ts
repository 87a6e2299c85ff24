import { expect, test } from 'vitest';
import { whyCannotRun } from './cannot-run.ts';
import { folderWith, needing, type Files } from './project.test-support.ts';
import { Project } from '../../programs/project/project.ts';
import { readProject } from './read-app.ts';

function why(manifest: object, files: Files) {
  const reading = readProject(new Project(folderWith(files, manifest)), 'stormglass');
  return whyCannotRun(reading, reading.starts[0]!.given);
}

const withBun = { scripts: { start: 'bun src/server.js' } };

test.each<[string, object, Files]>([
  ['MySQL', needing('mysql2', 'ioredis'), {}],
  ['MySQL', needing('mysql2', 'pg'), { '.env': 'LINK=mysql://localhost/a' }],
  ['MySQL', needing('mysql2', 'pg'), { 'src/server.js': "connect({ dialect: 'mysql' })" }],
  ['MySQL', needing('kit'), { '.env': 'DB_PORT=3306' }],
  ['SQLite', needing('better-sqlite3'), {}],
  ['SQLite', {}, { 'src/server.js': "require('node:sqlite')" }],
  ['Supabase', needing('@supabase/supabase-js'), { 'src/server.js': "db.from('a').select()" }],
  ['Neon', needing('@neondatabase/serverless'), { '.env': 'LINK=postgres://a.example.org/b' }],
  ['Bun', withBun, { 'src/server.js': 'Bun.serve({})' }],
  ['Bun', withBun, { 'src/server.js': 'export default app' }],
])('%s is named: %j %j', (name, manifest, files) => {
  expect(why(manifest, files)).toContain(name);
});

test.each<[object, Files]>([
  [needing('pg', 'sqlite3'), {}],
  [needing('ioredis', 'firebase-admin'), {}],
  [needing('pg', 'mysql2'), { '.env.example': 'DB_PORT=3306', '.env': 'DB_PORT=5432' }],
  [needing('pg'), { '.env.example': 'DB_PORT=3306' }],
  [needing('pg'), { '.env': 'LINK=postgres://db.supabase.co/postgres' }],
  [needing('mongoose', 'firebase-admin'), { '.env': 'LINK=mongodb+srv://a.example.org/b' }],
  [needing('kit', 'better-sqlite3'), { '.env': 'DB_CLIENT=postgres' }],
  [withBun, { 'src/server.js': 'app.listen(3000)' }],
])('%j with %j gets its tries', (manifest, files) => {
  expect(why(manifest, files)).toBeUndefined();
});
