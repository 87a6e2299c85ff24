import { createServer } from 'node:http';
import { PrismaClient } from './db.mjs';

const prisma = new PrismaClient();
const where = { shortName: 'a' };
await prisma.shelf.upsert({ where, create: where, update: {} });

const routes = {
  '/racy': async (tx) => {
    const [, { id, free }] = await Promise.all([tx.sample.count(), tx.shelf.findUnique({ where })]);
    await tx.shelf.update({ where: { id }, data: { free: free - 1 } });
  },
  '/right': (tx) => tx.sample.create({ data: {} }),
};

createServer(async (request, response) => {
  await prisma.$transaction(routes[request.url]).catch(() => (response.statusCode = 503));
  response.end();
}).listen(3000);
