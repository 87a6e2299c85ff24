import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../../core/observe-requests.ts';
import type { Shape } from '../observed.ts';
import { type Seen, watchServer } from '../watch.test-support.ts';
import { merged } from './shapes.ts';

/** Each validator below has a schema for this. */
const shape: Shape = {
  properties: {
    mail: { type: 'string', format: 'email' },
    kind: { enum: ['small', 'large'] },
    lines: { type: 'array', items: { properties: { count: { type: 'integer', minimum: 1 } } } },
  },
  required: ['mail'],
};
const bodies: Json[] = [{}, { mail: 'ann@example.com', lines: [{ count: -5 }] }];

/** @param text defines `check(body, req)` */
async function seenOf(text: string, file = 'server.mjs', sent = bodies): Promise<readonly Seen[]> {
  const server = `${text}
    import('express').then(({ default: express }) => express().use(express.json()).post('/', async (req, res) => {
      try { await check(req.body, req); } catch {}
      res.end();
    }).listen(3000));`;
  const requests = sent.map((body) => ({ to: 'POST /', body }));
  return (await watchServer({ [file]: server }, requests)).seen;
}

function failedOf({ validations }: Seen): string[] {
  return validations.flatMap(({ failed }) => failed.map((place) => place.join('.')));
}

const ofZod = `const schema = z.object({ mail: z.string().email() }).and(z.object({
  kind: z.enum(['small', 'large']).default('small'),
  lines: z.lazy(() => z.array(z.object({ count: z.number().int().positive() }).refine(() => true))).optional(),
}));`;

describe('validators', () => {
  it.each([
    ['zod 4', `import { z } from 'zod'; ${ofZod} const check = schema.parse.bind(schema);`],
    [
      'zod 4 in CommonJS',
      `const { z } = require('zod'); ${ofZod} const check = (b) => z.safeParseAsync(schema, b);`,
    ],
    [
      'the standard interface of zod 4',
      `import { z } from 'zod'; ${ofZod} const check = (b) => schema['~standard'].validate(b);`,
    ],
    [
      'the standard interface of zod 3',
      `import { z } from 'zod/v3'; ${ofZod} const check = (b) => schema['~standard'].validate(b);`,
    ],
    ['zod 3', `import { z } from 'zod/v3'; ${ofZod} const check = (body) => schema.safeParse({ ...body });`],
    [
      'zod 3 in CommonJS',
      `const { z } = require('zod/v3'); ${ofZod} const check = (b) => schema.parseAsync(b);`,
    ],
    [
      'Joi',
      `import Joi from 'joi';
      const check = (body) => Joi.object({
        mail: Joi.string().email().required(),
        kind: Joi.alternatives(Joi.valid('small', 'large'), Joi.number()),
        lines: Joi.array().items({ count: Joi.number().integer().greater(0) }),
      }).validateAsync(body);`,
    ],
    [
      'yup',
      `import * as yup from 'yup';
      const check = (body) => yup.object({
        mail: yup.string().email().required(),
        kind: yup.string().oneOf(['small', 'large']),
        lines: yup.array(yup.object({ count: yup.number().integer().positive() })),
      }).validate(body, { abortEarly: false });`,
    ],
    [
      'Ajv',
      `import Ajv from 'ajv';
      const check = (body) => new Ajv({ strict: false, formats: { email: /@/ } }).validate({
        required: ['mail'],
        definitions: { line: { properties: { count: { type: 'integer', exclusiveMinimum: 0 } } } },
        properties: {
          mail: { type: 'string', format: 'email' },
          kind: { anyOf: [{ const: 'small' }, { const: 'large' }] },
          lines: { type: 'array', items: { $ref: '#/definitions/line' } },
        },
      }, body);`,
    ],
    [
      'class-validator',
      `import * as is from 'class-validator';
      import { plainToInstance, Type } from 'class-transformer';
      Reflect.getMetadata = () => undefined;
      class Line {}
      class Order {}
      const decorate = ({ prototype }, name, ...all) => all.forEach((one) => one(prototype, name));
      decorate(Line, 'count', is.IsInt(), is.Min(1));
      decorate(Order, 'mail', is.IsEmail());
      decorate(Order, 'kind', is.IsOptional(), is.IsEnum({ Small: 'small', Large: 'large' }));
      decorate(Order, 'lines', is.IsOptional(), is.ValidateNested({ each: true }), Type(() => Line));
      const check = (body) => is.validate(plainToInstance(Order, body));`,
    ],
    [
      'express-validator',
      `import { body, check as any } from 'express-validator';
      const chains = [
        any('mail').trim().isEmail(),
        body('kind').optional().isIn(['small', 'large']),
        body('lines.*.count').isInt({ gt: 0 }),
      ];
      const check = (_, req) => Promise.all(chains.map((chain) => chain.run(req)));`,
    ],
  ])('%s', async (name, text) => {
    const seen = await seenOf(text, name.endsWith('CommonJS') ? 'server.cjs' : 'server.mjs');
    const { validations } = seen[0]!;
    expect(new Set(validations.map(({ at }) => String(at)))).toEqual(new Set(['body']));
    expect(merged(...validations.map((one) => one.shape))).toMatchObject(shape);
    expect(seen[0]!.missing.filter((place) => !place.startsWith('body.'))).toEqual([]);
    expect(seen.map(failedOf)).toEqual([['body.mail'], ['body.lines.0.count']]);
  });

  it('finds the place of a whole request, of one value and of a copy, and leaves other values out', async () => {
    const [seen] = await seenOf(
      `import { z } from 'zod';
      function check(body, { params }) {
        z.object({ port: z.number() }).parse({ port: 3000 });
        z.object({ body: z.object({}), params: z.object({ id: z.string() }) }).safeParse({ body, params });
        z.uuid().safeParse(body.owner);
        z.object({ id: z.number(), owner: z.string() }).parse({ id: 5, ...body });
      }`,
      'server.mjs',
      [{ owner: 'someone' }],
    );
    expect(seen!.validations.map(({ at, shape }) => [at, shape.required ?? shape.format])).toEqual([
      [[], ['body', 'path']],
      [['body', 'owner'], 'uuid'],
      [['body'], ['owner']],
    ]);
    expect(failedOf(seen!)).toEqual(['path.id', 'body.owner']);
  });

  it('Mongoose', async () => {
    const { models, seen } = await watchServer(
      `import express from 'express';
      import { model, Schema } from 'mongoose';
      model('Person', new Schema({ role: { type: String, enum: ['guest', 'host'], default: 'guest' } }));
      const Order = model('Order', new Schema({
        buyer: { type: Schema.Types.ObjectId, ref: 'Person' },
        lines: [{ count: { type: Number, min: 1 }, helpers: [{ type: Schema.Types.ObjectId, ref: 'Person' }] }],
      }));
      express().use(express.json())
        .post('/', (req, res) => new Order(req.body).validate().catch(() => res.end()))
        .listen(3000);`,
      [{ to: 'POST /', body: bodies[1]! }],
    );
    expect(models).toMatchObject([
      {
        collection: 'people',
        shape: { properties: { role: { enum: ['guest', 'host'], example: 'guest' } } },
      },
      { collection: 'orders', references: { buyer: 'people', 'lines.helpers': 'people' } },
    ]);
    expect(failedOf(seen[0]!)).toEqual(['body.lines.0.count']);
    expect(seen[0]!.validations[0]!.shape.properties).toEqual({
      lines: {
        type: 'array',
        items: { type: 'object', properties: { count: { type: 'number', minimum: 1 } }, required: ['count'] },
      },
    });
  });
});
