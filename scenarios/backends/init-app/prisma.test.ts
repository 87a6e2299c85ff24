import { expect, test } from 'vitest';
import { folderWith, type Files } from '../../../sim/programs/harness.test-support.ts';
import { readManifest } from '../../programs/project/manifest.ts';
import { prismaNeeds, type PrismaNeeds } from './prisma.ts';
import { Project } from '../../programs/project/project.ts';

const schema = `
generator client {
  provider = "prisma-client-js"
}
datasource db {
  // provider = "sqlite"
  provider = "postgresql"
}
model User {
  id   Int   @id @map("user_id")
  boss User?
  @@map("users")
}`;
const usual = { 'prisma/schema.prisma': schema };

function needsOf(files: Files, version = '6.8.2'): PrismaNeeds | undefined {
  const project = new Project(
    folderWith({
      'package.json': '{ "dependencies": { "@prisma/client": "*" } }',
      'node_modules/@prisma/client/package.json': JSON.stringify({ version }),
      ...files,
    }),
  );
  return prismaNeeds(project, readManifest(project));
}

test('migrations come first and need no package, unless the schema is ahead of them', () => {
  const withColumn = (name: string): Files => ({
    ...usual,
    'prisma/migrations/1/migration.sql': `CREATE TABLE "users" ("${name}" INT);`,
  });
  expect(needsOf(withColumn('user_id'))).toEqual({
    schemas: ['prisma/migrations', 'prisma/schema.prisma'],
    packages: [],
    generate: { command: 'npx prisma generate', isDone: false },
  });
  expect(needsOf(withColumn('id'))).toMatchObject({
    schemas: ['prisma/schema.prisma', 'prisma/migrations'],
    packages: [expect.stringMatching(/^@prisma\/schema-engine-wasm@7/)],
  });
});

test('a schema may be anywhere, and have several files', () => {
  const files = { 'src/db/main.prisma': schema, 'src/db/more/post.prisma': '' };
  expect(needsOf(files)).toMatchObject({
    schemas: ['src/db'],
    generate: { command: 'npx prisma generate --schema src/db' },
  });
  expect(needsOf({ ...files, 'prisma.config.ts': "schema: path.join('src', 'db')," }, '7.1.0')).toMatchObject(
    {
      schemas: ['src/db'],
      packages: [expect.stringContaining('wasm@8')],
      generate: { command: 'npx prisma generate' },
    },
  );
});

test("the client is generated if it is in the generator's output", () => {
  const made = { 'node_modules/.prisma/client/schema.prisma': '' };
  const moved = { 'prisma/schema.prisma': schema.replace('-js"', '"\noutput = "../made"') };
  const all = [
    { ...usual, ...made },
    { ...moved, ...made },
    { ...moved, 'made/client.ts': '' },
  ];
  expect(all.map((files) => needsOf(files)?.generate.isDone)).toEqual([true, false, true]);
});

test('other databases and old versions are refused', () => {
  expect(needsOf({ 'schema.prisma': schema.replace('postgresql', 'mongodb') })?.refusal).toContain(
    'with MongoDB',
  );
  expect(needsOf(usual, '5.9.1')?.refusal).toContain('Prisma 5.9.1');
  expect(needsOf(usual, '5.10.0')).not.toHaveProperty('refusal');
  expect(needsOf({ ...usual, 'package.json': '{}' })).toBeUndefined();
});
