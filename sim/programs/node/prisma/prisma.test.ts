import { expect, test } from 'vitest';
import { database } from '../../servers/postgres/testing/database.test-support.ts';
import { folderWith, runHosts, runProgram, type Files } from '../../harness.test-support.ts';
import { rawQueriesIn, valuesOf } from './parameters.ts';
import { settingsOf } from './settings.ts';

const RUNTIME = 'node_modules/@prisma/client/runtime';

/** A package with the hooks of Prisma. Its engine takes SQL. */
const prisma = {
  'node_modules/@prisma/client/package.json': '{ "version": "5.22.0" }',
  [`${RUNTIME}/library.js`]: `// prisma:client
    class Library {
      config = { activeProvider: 'postgresql', inlineDatasources: { db: { url: { fromEnvVar: 'URL' } } } };
      libraryLoader = {};
      getCurrentBinaryTarget() {}
      async instantiateLibrary() { return this.libraryLoader.loadLibrary(); }
    }
    exports.stack = () => new Error().stack;
    exports.connect = async (URL) => {
      const { QueryEngine } = await new Library().instantiateLibrary();
      const engine = new QueryEngine({ env: { URL }, datasourceOverrides: {} });
      return engine.connect().then(() => engine);
    };`,
  [`${RUNTIME}/query_engine_bg.postgresql.wasm`]: '\0asm\x01\0\0\0',
  [`${RUNTIME}/query_engine_bg.postgresql.js`]: `
    const told = ({ ok, value, error }) => JSON.stringify(ok ? value.rows : error.type ?? { error_code: 'P2036' });
    module.exports.__wbg_set_wasm = () => {};
    module.exports.QueryEngine = class {
      constructor(options, log, adapter) { this.adapter = adapter; }
      async connect() {}
      query = (body) => {
        const sql = body.startsWith('{') ? JSON.parse(body).query.arguments.query : body;
        return this.adapter.queryRaw({ sql, args: [] }).then(told);
      };
      startTransaction = () => this.adapter.startTransaction().then(told);
    };`,
};
const library = prisma[`${RUNTIME}/library.js`];

test('the pool logs in, reads values, has the codes of the native one, and lets the process end', async () => {
  const program = `
    import { connect } from '@prisma/client/runtime/library.js';
    const code = (json) => console.log(JSON.parse(json).error_code);
    for (const url of [undefined, 'postgres://db:1', 'postgres://ann:wrong@db/a'])
      await connect(url).catch(({ message }) => code(message));
    const engine = await connect('postgres://ann:p%40ss@db/a?connection_limit=1&pool_timeout=2');
    await Promise.all([
      engine.query('SELECT pg_sleep(3)'),
      engine.query('SELECT 1').then(code),
      engine.startTransaction('{ "max_wait": 500 }').then(code),
    ]);
    await engine.query('SELECT pg_terminate_backend(pg_backend_pid())');
    await engine.query("SET timezone = 'Asia/Kolkata'");
    await new Promise((resolve) => setTimeout(resolve, 15_100));
    console.log(await engine.query("SELECT 1, ARRAY['a,b', NULL], '2024-01-01 10:00Z'::timestamptz"));`;
  const db = database("CREATE ROLE ann LOGIN PASSWORD 'p@ss'");
  const { linesByHost, exits } = await runHosts(folderWith({ ...prisma, 'api.mjs': program }), {
    db,
    api: 'api.mjs',
  });
  expect(linesByHost['api']).toEqual([
    'P1012',
    'P1001',
    'P1000',
    'P2028',
    'P2024',
    '[[1,["a,b",null],"2024-01-01 10:00:00.000"]]',
  ]);
  expect(exits).toEqual([{ host: 'api', code: 0 }]);
});

test('a raw query fails for the types of columns that the native engine cannot read', async () => {
  const nested = expect.stringMatching(/column 1: array contains too many dimensions.*P2010/);
  const expected = {
    'pg_advisory_xact_lock(1)': '"void"',
    'NULL::interval': '"interval"',
    "1, '(1,2)'::point": '"point"',
    "ARRAY['a'::tsvector]": '"_tsvector"',
    'ARRAY[\'a\'::"char"]': '"_char"',
    'ROW(1, 2)': '"record"',
    'ROW(1)::pair': '"pair"',
    "ARRAY['a'::word]": '"_word"',
    "'10.0.0.0/8'::cidr": expect.stringMatching(/Postgres type `cidr`.*P2010/),
    '1, ARRAY[[1], [2]]': nested,
    "1, ARRAY[['big'::size]]": nested,
    'NULL::interval WHERE false': '[]',
    'pg_advisory_xact_lock(1)::text': '[[""]]',
    "'a'::word, 'b'::\"char\", 'big'::size, ARRAY['big'::size]": '[["a","b","big",["big"]]]',
    "'{{a}}'::citext, ARRAY['a'::citext], 'a.b'::ltree": '[["{{a}}",["a"],"a.b"]]',
  };
  const program = `
    import { connect } from '@prisma/client/runtime/library.js';
    const engine = await connect('postgres://postgres@db/a');
    for (const columns of ${JSON.stringify(Object.keys(expected))}) {
      const query = { arguments: { query: 'SELECT ' + columns } };
      console.log(await engine.query(JSON.stringify({ action: 'queryRaw', query })));
    }`;
  const db = database(`CREATE EXTENSION citext; CREATE EXTENSION ltree; CREATE DOMAIN word AS text;
    CREATE TYPE size AS ENUM ('big'); CREATE TYPE pair AS (a int)`);
  const folder = folderWith({ ...prisma, 'api.mjs': program });
  const { linesByHost } = await runHosts(folder, { db, api: 'api.mjs' });
  expect(linesByHost['api']).toEqual(Object.values(expected));
});

test.each([
  ['instantiateLibrary', 'other', 'has no instantiateLibrary'],
  ['libraryLoader', 'other', 'has no libraryLoader'],
  ['__wbg_set_wasm', 'other', 'has no runtime/query_engine_bg.postgresql.wasm'],
  ['5.22.0', '5.9.1', 'Prisma 5.9.1 cannot be simulated, because it is older than 5.10'],
  ['postgresql', 'mysql', 'its provider is mysql'],
])('with another %s, the refusal says why', async (word, other, why) => {
  const files: Files = Object.fromEntries(
    Object.entries(prisma).map(([path, text]) => [path, text.replaceAll(word, other)]),
  );
  const program = "import('@prisma/client/runtime/library.js').then((one) => one.connect()).catch(() => {})";
  await expect(runProgram({ ...files, 'program.mjs': program })).rejects.toThrow(why);
});

test("a generator's copy of the runtime counts as the package, and a file that only has its name does not", async () => {
  const { lines } = await runProgram({
    ...prisma,
    'made/runtime/library.js': library,
    'own/runtime/library.js': 'exports.stack = () => new Error().stack;',
    'program.mjs': `for (const folder of ['made', 'own'])
      console.log((await import('./' + folder + '/runtime/library.js')).stack().split('\\n')[1]);`,
  });
  expect(lines).toEqual([
    expect.stringContaining(`/${RUNTIME}/library.js:8`),
    expect.stringContaining('/own/runtime/library.js:1'),
  ]);
});

test('an address has the native defaults, and 0 is no limit', () => {
  expect(settingsOf('postgresql://db/a?connect_timeout=0')).toMatchObject({
    poolMs: 10_000,
    connectMs: Infinity,
  });
  expect(() => settingsOf('postgresql://db/a?pool_timeout=1s')).toThrow('pool_timeout is not a whole number');
});

test('parameters become text, and those of a raw query get types', () => {
  const args = ['2024-01-01 10:00:00', [1, 255], ['"', null], null];
  const argTypes = ['DateTime', { scalarType: 'bytes', arity: 'scalar' }];
  expect(valuesOf({ sql: '', args, argTypes })).toEqual([
    '2024-01-01 10:00:00+00',
    '\\x01ff',
    '{"\\"",NULL}',
    null,
  ]);
  const parameters = JSON.stringify([1, ['a'], [], null, { prisma__type: 'date' }]);
  const request = {
    batch: [{ action: 'findMany' }, { action: 'queryRaw', query: { arguments: { query: 'q', parameters } } }],
  };
  expect(rawQueriesIn(JSON.stringify(request))).toEqual([{ sql: 'q', types: [20, 1009, 0, 0, 1184] }]);
});
