// Asserts what Prisma's native engine gives for queries, and for a full pool.
import { deepEqual, equal, rejects } from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { Prisma, PrismaClient } from './db.mjs';

const prisma = new PrismaClient();
const clientWith = (query) => new PrismaClient({ datasourceUrl: `${process.env.DATABASE_URL}&${query}` });
const at = new Date('2024-02-03T04:05:06.789Z');
const plain = (value) =>
  JSON.stringify(value, function (key, one) {
    return ArrayBuffer.isView(this[key]) ? [...this[key]] : typeof one === 'bigint' ? `${one}n` : one;
  });

const values = {
  text: ['ä "\\ 2024', '{}', '', null],
  big: [2n ** 62n + 1n],
  float: [0.1, -1e30],
  exact: [new Prisma.Decimal('-12345.678')],
  money: [new Prisma.Decimal('-1234.5')],
  flag: [true, false],
  at: [at],
  zoned: [at],
  day: [new Date('2024-02-03')],
  time: [new Date('1970-01-01T04:05:06Z')],
  json: [{ a: [1, null] }, [1, 'b'], 'text', 3, false],
  bytes: [Buffer.of(0, 255), Buffer.of()],
  mail: ['A@b', '{a}'],
  size: ['LARGE'],
  sizes: [['SMALL', 'LARGE'], []],
  texts: [['a,b', 'NULL', '', '"\\{']],
  ints: [[1, -2], []],
  ats: [[at]],
  jsons: [[{ a: '"' }, [1]]],
  chunks: [[Buffer.of(1, 2)]],
};
for (const [field, all] of Object.entries(values))
  for (const value of all) {
    const { id } = await prisma.sample.create({ data: { [field]: value } });
    const row = await prisma.sample.findUnique({ where: { id } });
    equal(plain([field, row[field]]), plain([field, value]));
  }
equal((await prisma.sample.create({ data: { json: Prisma.JsonNull } })).json, null);
equal(await prisma.sample.count({ where: { json: { path: ['a', '0'], equals: 1 } } }), 1);
equal(await prisma.sample.count({ where: { sizes: { has: 'LARGE' }, at: null } }), 1);
equal(await prisma.sample.count({ where: { zoned: { gte: at } } }), 1);

deepEqual(await prisma.$queryRaw`SELECT ${1} AS n, ${'a'} IS NULL AS b, ${at} AS at, ${{ a: 1 }} AS j`, [
  { n: 1n, b: false, at, j: { a: 1 } },
]);
deepEqual(await prisma.$queryRaw`SELECT unnest(${['x']}) AS x, '{SMALL}'::"Size"[] AS s`, [
  { x: 'x', s: ['SMALL'] },
]);
equal(await prisma.$executeRaw`DELETE FROM "Sample" WHERE flag = ${true}`, 1);
await rejects(prisma.$queryRaw`SELECT nothing`, { code: 'P2010' });
const ofVoid = {
  code: 'P2010',
  message: /Code: `N\/A`. Message: `Failed to deserialize column of type 'void'/,
};
await rejects(prisma.$queryRaw`SELECT pg_advisory_xact_lock(1)`, ofVoid);
await rejects(prisma.$transaction([prisma.$queryRawUnsafe('SELECT pg_sleep(0)')]), ofVoid);
await rejects(prisma.$queryRaw`SELECT ARRAY[[1]]`, { code: 'P2010', message: /too many dimensions/ });
await prisma.$transaction(async (tx) => {
  // The client has the error, not the server, so the transaction goes on.
  await rejects(tx.$queryRaw`SELECT pg_advisory_xact_lock(1)`, ofVoid);
  equal(await tx.$executeRaw`SELECT pg_advisory_xact_lock(${1})`, 1);
  deepEqual(await tx.$queryRaw`SELECT NULL::interval WHERE false`, []);
});

const add = (db, shortName) =>
  db.shelf.create({ data: { shortName, boxes: { create: [{}, {}] } }, include: { boxes: true } });
equal((await add(prisma, 'a')).boxes.length, 2);
await rejects(add(prisma, 'a'), { code: 'P2002', meta: { modelName: 'Shelf', target: ['shortName'] } });
await rejects(prisma.box.create({ data: { shelfId: 99 } }), { code: 'P2003' });
await rejects(prisma.shelf.delete({ where: { id: 99 } }), { code: 'P2025' });
await rejects(prisma.$transaction([add(prisma, 'b'), add(prisma, 'a')]), { code: 'P2002' });
await rejects(
  prisma.$transaction((tx) => Promise.all([add(tx, 'b'), add(tx, 'a')])),
  { code: 'P2002' },
);
equal(await prisma.shelf.count(), 1);

const skew = (name) =>
  prisma.$transaction(
    async (tx) => {
      await tx.shelf.count();
      await sleep(200);
      await add(tx, name);
      await sleep(200);
    },
    { isolationLevel: 'Serializable' },
  );
const skewed = await Promise.allSettled([skew('c'), skew('d')]);
deepEqual(
  skewed.flatMap(({ reason }) => reason?.code ?? []),
  ['P2034'],
);

const narrow = clientWith('connection_limit=1&pool_timeout=3');
await narrow.$transaction(async () => {
  const timeout = { name: 'PrismaClientKnownRequestError', code: 'P2024' };
  await Promise.all([
    rejects(narrow.shelf.count(), timeout),
    rejects(narrow.$queryRaw`SELECT 1`, timeout),
    rejects(narrow.$transaction([narrow.shelf.count()]), timeout),
    rejects(
      narrow.$transaction(async () => {}),
      { code: 'P2028', message: /Unable to start/ },
    ),
  ]);
});
await rejects(
  narrow.$transaction((tx) => add(tx, 'e').then(() => sleep(900)), { timeout: 500 }),
  { code: 'P2028' },
);
equal(await narrow.shelf.count(), 2);
await narrow.$disconnect();
equal(await narrow.$extends({}).shelf.count(), 2);
await rejects(clientWith('socket_timeout=1').$executeRaw`SELECT pg_sleep(2)`, { code: 'P1008' });
const { gauges } = await prisma.$metrics.json();
equal(gauges.find(({ key }) => key === 'prisma_pool_connections_busy').value, 0);

const logged = [];
const logging = new PrismaClient({ log: [{ level: 'query', emit: 'event' }] });
logging.$on('query', ({ query }) => logged.push(query));
// The process must end without waiting for this timeout, and without $disconnect().
await logging.$transaction((tx) => tx.$queryRaw`SELECT 1`, { timeout: 600_000 });
deepEqual(logged.slice(-2), ['SELECT 1', 'COMMIT']);
console.log('done');
