import express from 'express';
import { Redis } from 'ioredis';

const redis = new Redis('redis://redis');
const app = express();

app.put('/projects/:project/flags/:flag/:value', async (req, res) => {
  const { project, flag, value } = req.params;
  await redis
    .multi()
    .hset(`flags:${project}`, flag, value)
    .publish(`changes:${project}`, JSON.stringify({ flag, value }))
    .exec();
  res.status(204).end();
});

app.get('/projects/:project/flags', async (req, res) =>
  res.json(await redis.hgetall(`flags:${req.params.project}`)),
);
app.listen(80);
