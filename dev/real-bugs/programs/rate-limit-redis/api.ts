/** Allows each address a thousand requests a minute. */
import express, { type NextFunction, type Request, type Response } from 'express';
import rateLimit from 'express-rate-limit';
import { Redis } from 'ioredis';
import RedisStore from 'rate-limit-redis';

const redis = new Redis('redis://redis').on('error', console.error);
const store = new RedisStore({ sendCommand: (name: string, ...rest: string[]) => redis.call(name, ...rest) });

express()
  .use(rateLimit({ windowMs: 60_000, max: 1_000, store }))
  .get('/', (_request, response) => response.end('hello'))
  .use((error: Error, _request: Request, response: Response, _next: NextFunction) =>
    response.status(500).end(error.message),
  )
  .listen(80);
