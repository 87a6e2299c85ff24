// The database is down from second 2 to second 4.
import { setTimeout as sleep } from 'node:timers/promises';
import { PrismaClient } from './db.mjs';

const prisma = new PrismaClient();
const tell = (error) => console.log(error.name, error.code ?? error.errorCode);
await Promise.all([
  prisma.$executeRaw`SELECT pg_sleep(3)`.catch(tell),
  prisma.$transaction(() => sleep(2500)).catch(tell),
]);
await prisma.shelf.count().catch(tell);
const late = new PrismaClient();
await late.$connect().catch(tell);
await sleep(4000);
console.log(await prisma.shelf.count(), await late.shelf.count());
