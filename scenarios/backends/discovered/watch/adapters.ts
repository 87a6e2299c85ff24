/** The adapters of all web frameworks and validators that `discovered()` can observe. */
import type { Adapter } from './adapter.ts';
import { errors } from './frameworks/errors.ts';
import { express } from './frameworks/express.ts';
import { fastify } from './frameworks/fastify.ts';
import { hapi } from './frameworks/hapi.ts';
import { hono } from './frameworks/hono.ts';
import { http } from './frameworks/http.ts';
import { koa } from './frameworks/koa.ts';
import { middleware } from './frameworks/middleware.ts';
import { next } from './frameworks/next.ts';
import { ajv } from './validators/ajv.ts';
import { classValidator } from './validators/class-validator.ts';
import { expressValidator } from './validators/express-validator.ts';
import { joi } from './validators/joi.ts';
import { mongoose } from './validators/mongoose.ts';
import { yup } from './validators/yup.ts';
import { zod } from './validators/zod.ts';

export const adapters: readonly Adapter[] = [
  [http, express, fastify, hapi, hono, koa, next, middleware, errors],
  [ajv, classValidator, expressValidator, joi, mongoose, yup, zod],
].flat(2);
