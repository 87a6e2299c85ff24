import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { appFiles } from '../app-files.ts';
import { appOf, type Files } from '../project.test-support.ts';

/** `POST /a: name, age?` */
function routesIn(files: Files): string[] {
  return appOf(files).drafted.map(({ method, path, fields }) =>
    `${method} ${path}: ${fields.map(({ name, isRequired }) => name + (isRequired ? '' : '?')).join()}`.trim(),
  );
}

function written(files: Files, name: string): string {
  return appFiles(appOf(files), 'stormglass', '').find(({ path }) => path === name)!.text;
}

const nest = {
  'src/main.ts':
    "app.setGlobalPrefix('api', { exclude: ['books/feed'] });\napp.enableVersioning({ defaultVersion: '1' });",
  'src/app.module.ts': "const SHOP = '/shop';\nconst routes = [{ path: SHOP, module: ShopModule }];",
  'src/shop.module.ts': '@Module({ controllers: [Books] })\nexport class ShopModule {}',
  'src/books.ts': `import { Change, NewBook } from './dto';
@Controller({ path: 'books', version: '2' })
export class Books {
  @Post() add(@User() user: Person, @Body(new Pipe()) book: NewBook) {}
  @Patch(':id') change(@Body() book: Change) {}
  @Get('feed') feed() {}
  @Get() list(@Query('page') page?: number) {}
  @Get('files/*') file() {}
  @Post('logout') logOut() {}
}`,
  'src/dto.ts': `export enum Kind { Novel = 'novel', Poem = 'poem' }
export class NewBook {
  @Transform(({ value }: Params) => value.trim())
  @Length(2, 9)
  title: string;
  @IsOptional() @IsEnum(Kind) kind: Kind; // note: rare
  @IsUUID('4', { each: true })
  authors!: string[];
  @IsInt() @Max(9) copies = 1;
}
export class Change extends PartialType(OmitType(NewBook, ['authors', 'kind'] as const)) {}`,
};

test('the controllers of NestJS, with prefixes, versions and classes', () => {
  expect(routesIn(nest)).toEqual([
    'post /api/v2/shop/books: title,kind?,authors,copies?',
    'patch /api/v2/shop/books/{id}: title?,copies?',
    'get /api/v2/shop/books: page?',
  ]);
  const { requestBody } = parse(written(nest, 'openapi.yaml')).paths['/api/v2/shop/books'].post;
  expect(requestBody.content['application/json'].schema.properties).toEqual({
    title: { type: 'string', minLength: 2, maxLength: 9 },
    kind: { type: 'string', enum: ['novel', 'poem'] },
    authors: { type: 'array', items: { type: 'string', format: 'uuid' } },
    copies: { type: 'integer', maximum: 9 },
  });
});

test('the draft is the document, or gives the fields that the offered one lacks', () => {
  expect(written(nest, 'app.scenario.mjs')).toContain(
    "openApi('./openapi.yaml', { url: 'http://api:3000' })",
  );
  const offering = { ...nest, 'src/docs.ts': "SwaggerModule.setup('docs', app, document);" };
  expect(written(offering, 'app.scenario.mjs')).toContain("/docs', { fieldsFrom: './openapi.yaml' })");
});

test('routers, through their mounts and handlers', () => {
  const files = {
    'src/server.js':
      "const routes = require('./routes');\napp.use('/', routes.pages);\napp.use('/api', auth(), routes.api);",
    'src/routes/index.js': "module.exports = require('./all');",
    'src/routes/all.js':
      "apiRouter.use('/books', require('./books'));\nmodule.exports = { api: apiRouter, pages };",
    'src/routes/books.js': `const books = require('../handlers/books');
const { rules } = require('..');
router.route('/').get(list).post(check(rules.add), books.add);
router.put('/:id', wrap(books.change));
axios.post('/elsewhere', body);`,
    'src/rules.js':
      'const add = {\n  params: Joi.object().keys({ a }),\n  body: Joi.object().keys({ title: Joi.string().required(), year: Joi.number() }),\n};',
    'src/handlers/authors.js': 'exports.change = (req) => req.body.born;',
    'src/handlers/books.js': 'exports.change = (req) => {\n  const { title, price = 1 } = req.body;\n};',
  };
  expect(routesIn(files)).toEqual([
    'get /api/books:',
    'post /api/books: title,year?',
    'put /api/books/{id}: title,price',
  ]);
});

test('a plugin of Fastify, and a handler of Next.js', () => {
  const files = {
    'src/server.js': "import { books } from './books.js';\napp.register(books, { prefix: '/v1' });",
    'src/books.js': "fastify.post('/books', (request) => add(request.body.title));",
    'app/(main)/api/[id]/route.ts':
      'const schema = z.object({ a: z.object({ b: z.string().optional() }), c: z.url().optional() });\nexport async function PUT() { parse(schema); }',
  };
  expect(routesIn(files)).toEqual(['put /api/{id}: a,c?', 'post /v1/books: title']);
});

test.each([
  "app.post('/a', handle); app.get('/b', handle);",
  "app.post('/hooks/a1b2c3d4e5f6a7b8c9d0', (req) => req.body.a);",
  'class A extends A {}\n@Controller(\n@Post( @Body() a: A',
])('nothing is drafted from %j', (text) => {
  expect(appOf({ 'src/server.js': text }).document).toBeUndefined();
});

test('routers of one import, a path in a constant, a comment, a list and a secret', () => {
  const files = {
    'src/server.js': `import { userRouter, postRouter } from './r.js';
const POSTS = '/posts';
app.use('/users', userRouter);
app.use(POSTS, postRouter);`,
    'src/r.js': `const INVITE = process.env.INVITE || 'open-sesame';
userRouter.post('/new', (req) => z.object({ invite: z.literal(INVITE) }).parse(req.body));
// postRouter.post('/old', (req) => req.body.text);
postRouter.post('/new', (req) => req.body.tags.map(String));`,
  };
  expect(routesIn(files).sort()).toEqual(['post /posts/new: tags', 'post /users/new: invite']);
  expect(written(files, 'openapi.yaml')).toContain('array');
  expect(written(files, 'openapi.yaml')).not.toContain('open-sesame');
});

test('schemas with any name, one that extends another, and middleware with arguments before a router', () => {
  const files = {
    'src/server.js': `app.use('/api', require('./auth'), require('./classes'));
app.use('/admin', passport.authenticate('jwt', { session: false }), limit({ max: 5 }), require('./admin'));`,
    'src/classes.js': `const id = z.object({ id: z.string() });
const paging = z.object({ page: z.number().optional() });
const credentials = z.object({ email: z.string().email(), name: z.string().optional() });
const signUp = credentials.extend({ name: z.string() });
router.post('/users/:id', (req) => add(id.parse(req.params), signUp.parse(req.body)));
router.get('/users', (req) => list(paging.safeParse(req.query)));`,
    'src/admin.js': `const rules = require('./rules');
router.put('/rooms', async (req) => save(await rules.room.validateAsync(req.body)));`,
    'src/rules.js': 'exports.room = Joi.object({ seats: Joi.number().required() });',
  };
  expect(routesIn(files).sort()).toEqual([
    'get /api/users: page?',
    'post /api/users/{id}: email,name',
    'put /admin/rooms: seats',
  ]);
});

test('numbers keep their bounds, unless these are computed', () => {
  const files = {
    'src/server.js': `app.post('/rooms', (req) => z.object({
  seats: z.number().int().min(5, 'too few').max(1_000),
  floor: z.number().gte(-2).max(60 * 60),
}).parse(req.body));`,
  };
  expect(appOf(files).drafted[0]!.fields.map(({ schema }) => schema)).toEqual([
    { type: 'integer', minimum: 5, maximum: 1_000 },
    { type: 'integer', minimum: -2 },
  ]);
});

test('the set-up of a second factor is no sign-up', () => {
  const routes = ['login', 'register', '2fa/setup'].map(
    (one) => `app.post('/${one}', (req) => req.body.password);`,
  );
  expect(appOf({ 'src/server.js': routes.join('\n') }).login?.signUp?.path).toBe('/register');
});
