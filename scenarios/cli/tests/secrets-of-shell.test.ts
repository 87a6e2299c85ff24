/**
 * No secret of the environment or of a header reaches anything that a command or a test prints or writes.
 * `npm test` builds first.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync, inflateRawSync } from 'node:zlib';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { installPackage, program } from './installed-package.test-support.ts';

type Variables = Readonly<Record<string, string>>;

const folders: string[] = [];
afterAll(() => folders.forEach((folder) => rmSync(folder, { recursive: true, force: true })));

class Project {
  readonly folder = mkdtempSync(join(tmpdir(), 'stormglass-shell-'));
  readonly #own: Variables;
  #printed = '';

  constructor(files: Variables) {
    this.#own = { 'package.json': '{ "type": "module" }', ...files };
    folders.push(this.folder);
    installPackage(this.folder);
    mkdirSync(join(this.folder, 'node_modules/.cache/stormglass'), { recursive: true });
    for (const [name, text] of Object.entries(this.#own)) writeFileSync(join(this.folder, name), text);
  }

  /** @returns all that it has printed, on one line */
  node(words: readonly string[], variables: Variables = {}): string {
    const env = { PATH: process.env['PATH'], HOME: this.folder, ...variables };
    const ran = spawnSync(process.execPath, words, { cwd: this.folder, env, encoding: 'utf8' });
    this.#printed += ran.stdout + ran.stderr;
    return (ran.stdout + ran.stderr).replace(/\s+/g, ' ');
  }

  stormglass(words: string, variables?: Variables): string {
    return this.node([program, ...words.split(' ')], variables);
  }

  read(path: string): string {
    return readFileSync(join(this.folder, path), 'utf8');
  }

  /** Looks for ten characters in a row, in all output, and in all files that are not the project's own. */
  expectNone(secrets: readonly string[]): void {
    const texts = [['the output', this.#printed] as const, ...this.#written('.')];
    const forms = secrets.flatMap((secret) => [secret, encodeURIComponent(secret)]);
    const pieces = forms.flatMap((form) => [...form.slice(9)].map((_, at) => form.slice(at, at + 10)));
    const encoded = secrets.flatMap((secret) => [
      Buffer.from(secret).toString('hex'),
      ...[0, 1, 2].map((from) => btoa(secret.slice(from)).slice(0, 16)),
    ]);
    const leaks = texts.flatMap(([name, text]) => {
      const at = [...pieces, ...encoded].map((piece) => text.indexOf(piece)).find((one) => one >= 0);
      return at === undefined ? [] : `${name}: ${text.slice(Math.max(0, at - 200), at + 60)}`;
    });
    expect(leaks).toEqual([]);
  }

  #written(folder: string): (readonly [name: string, text: string])[] {
    return readdirSync(join(this.folder, folder), { withFileTypes: true }).flatMap((entry) => {
      const name = join(folder, entry.name);
      if (entry.isDirectory()) return this.#written(name);
      return entry.isFile() && !(name in this.#own) ? [[name, this.#decoded(name)] as const] : [];
    });
  }

  /** With the compressed data of a page or of a cache. */
  #decoded(name: string): string {
    const bytes = readFileSync(join(this.folder, name));
    const text = String(bytes[0] === 0x1f && bytes[1] === 0x8b ? gunzipSync(bytes) : bytes);
    const packed = name.endsWith('.html')
      ? [...text.matchAll(/<script type="text\/plain"[^>]*>([^<]+)</g)]
      : [];
    return [text, ...packed.map(([, data]) => inflateRawSync(Buffer.from(data!, 'base64')))].join('\n');
  }
}

const allReports = '--reporter terminal,junit,markdown,html,github,sarif';

/** Each function of the shop lets a secret out in another way. */
const shopFiles = (literal: string): Variables => ({
  'shop.mjs': `import { writeFileSync, readFileSync } from 'node:fs';
    import { createServer } from 'node:http';
    const { KEY, STORE } = process.env;
    const password = decodeURIComponent(new URL(STORE).password);
    const own = '${literal}';
    createServer(async (request, response) => {
      console.log('uses', KEY, STORE, process.argv.slice(2), Buffer.from(password), own);
      writeFileSync('/tmp/keys', KEY + ' ' + password);
      await fetch('http://bank/charges/' + encodeURIComponent(KEY) + '?' + new URLSearchParams({ p: password }), {
        method: 'POST',
        headers: { authorization: 'Basic ' + btoa('shop:' + password), 'x-api-key': own, cookie: 'sid=' + own },
        body: JSON.stringify({ note: 'x'.repeat(30) + KEY, password }),
      });
      if (request.url !== '/' + encodeURIComponent(password)) return response.end();
      throw new Error('a bug with ' + readFileSync('/tmp/keys') + ' ' + own);
    }).listen(80);`,
  'bank.mjs': `import { createServer } from 'node:http';
    createServer((request, response) => request.pipe(response)).listen(80);`,
  'client.mjs': `export const order = async ({ login }) =>
    (await fetch('http://shop/' + encodeURIComponent(login.slice('me:'.length)))).status;`,
  's.mjs': `import { calls, scenario, services } from 'stormglass';
    const { BANK_KEY, STORE_URL = 'sql://a:b@c', EXTRA_ARGS = '' } = process.env;
    const shop = { run: './shop.mjs', env: { KEY: BANK_KEY ?? '', STORE: STORE_URL }, args: EXTRA_ARGS.split(' ') };
    export default scenario({
      name: 'shop', clients: 1, durationMs: 1_000, faults: [], properties: [],
      process: services({ shop, bank: './bank.mjs' }, { client: './client.mjs' }),
      workload: calls({ order: { login: 'me:' + decodeURIComponent(new URL(STORE_URL).password) } }),
    });`,
  'test.mjs': `import { expectHolds } from 'stormglass';
    import shop from './s.mjs';
    await expectHolds(shop, { seeds: 1, shrinkMs: 0 }).catch((error) => console.log(error));`,
  'broken.mjs': `throw new Error('cannot reach ' + process.env.STORE_URL);`,
});

const secret = (alphabet: string): fc.Arbitrary<string> =>
  fc
    .noBias(fc.string({ unit: fc.constantFrom(...alphabet), minLength: 16, maxLength: 40 }))
    .map((text) => `q7${text}`);
const mixed = 'abcdefghijkmnopqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ0123456789';
const secrets = fc.tuple(secret(`${mixed}+/=`), secret(`${mixed}@:&"$`), secret(mixed), secret(`${mixed}-_`));

test('a secret in a URL, a header, a body, a log line, a file and an error is in no output and no file', async () => {
  const isKeptOut = fc.property(secrets, ([key, password, argument, literal]) => {
    const shop = new Project(shopFiles(literal));
    const env = {
      BANK_KEY: key,
      STORE_URL: `postgres://shop:${encodeURIComponent(password)}@db/shop`,
      EXTRA_ARGS: `--cluster-key ${argument}`,
    };
    const ran = shop.stormglass(`run --scenario s.mjs --seeds 1 --no-what-if --json ${allReports}`, env);
    expect(ran).toContain('a bug with ${BANK_KEY} ${STORE_URL} ${');
    const repro = 'stormglass-out/shop-1.json';
    const exports = '--export chrome=trace.json --history history.jsonl';
    expect(shop.stormglass(`replay ${repro} --trace --verbose --out traces ${exports}`, env)).toContain(
      'Same run',
    );
    expect(shop.stormglass(`replay ${repro} --until 12 --dump shop --out traces`, env)).toContain('Written');
    expect(shop.stormglass(`shrink ${repro} --emit vitest=shop.test.ts`, env)).toContain(
      'Written: shop.test.ts',
    );
    expect(shop.read('shop.test.ts')).toContain(
      "'me:' + secretValue('STORE_URL', { form: 'password, plain' })",
    );
    expect(shop.stormglass('show 1')).toContain('a bug with');
    expect(shop.stormglass('accept')).toContain('stormglass-known');
    expect(shop.node(['test.mjs'], env)).toContain('a bug with ${BANK_KEY}');
    expect(shop.stormglass('run --scenario broken.mjs --debug', env)).toContain('cannot reach ${STORE_URL}');
    shop.expectNone([key, password, argument, literal]);
  });
  await fc.assert(isKeptOut, { seed: 1, numRuns: 2, endOnFailure: true });
});

test('a replay says which secret is missing or has another value, and unrelated variables change nothing', () => {
  const shop = new Project(shopFiles('none'));
  const env = { BANK_KEY: 'made-up-Zq81mWx02LkT', STORE_URL: 'sql://shop:Hn55RtYq90Pw@db/shop' };
  const run = 'run --scenario s.mjs --seeds 1 --no-shrink --no-what-if --out out';
  const outcome = (): { readonly findings: unknown; readonly hash: string; readonly digest: string } => {
    const { findings, hash } = JSON.parse(shop.read('out/result.json')) as {
      findings: unknown;
      hash: string;
    };
    return {
      findings,
      hash,
      digest: (JSON.parse(shop.read('out/shop-1.json')) as { digest: string }).digest,
    };
  };
  shop.stormglass(run, env);
  const first = outcome();
  const unrelated = {
    KEY: 'rejection',
    DB_PASSWORD: 'unhandled',
    PWD: shop.folder,
    GITHUB_SHA: first.digest,
  };
  shop.stormglass(run, { ...env, ...unrelated });
  expect(outcome()).toEqual(first);

  const other = shop.stormglass('replay out/shop-1.json', {
    ...env,
    STORE_URL: 'sql://shop:Ww19ZzLp44Qa@db/shop',
  });
  expect(other).toContain('STORE_URL had another value when this repro was made');
  expect(other).toContain('a bug with ${BANK_KEY} ${STORE_URL}');
  const missing = shop.stormglass('replay out/shop-1.json', { BANK_KEY: env.BANK_KEY });
  expect(missing).toContain('STORE_URL was set when this repro was made, and is not set here');
  expect(missing).toContain('A secret in the environment changed');
  shop.expectNone(['Zq81mWx02LkT', 'Hn55RtYq90Pw', 'Ww19ZzLp44Qa']);
});

test('a protocol in TypeScript keeps a weak password out, which it reads by a computed name', () => {
  const project = new Project({
    's.ts': `import { scenario } from 'stormglass';
      const password: string = process.env[['CLUSTER', 'PASSWORD'].join('_')]!;
      const start = () => { console.log(password); throw new Error('refused ' + password); };
      export default scenario({
        name: 'p', nodes: 1, durationMs: 10, properties: [], process: () => ({ start, receive() {}, wake() {} }),
      });`,
  });
  const env = { CLUSTER_PASSWORD: 'bluebirdsong' };
  expect(project.stormglass(`run --scenario s.ts --seeds 1 ${allReports}`, env)).toContain(
    'refused ${CLUSTER_PASSWORD}',
  );
  project.expectNone([env.CLUSTER_PASSWORD]);
});

test('init raft copies no secret, and its scenario runs', () => {
  const [ofFile, ofCode, ofLine] = ['Ww19ZzLp44QaUu', 'Kk73MmVv28RrEe', 'Jj61TtBb95NnSs'];
  const raft = new Project({
    '.env': `EXTRA_ARGS=--cluster-key ${ofFile}\n`,
    'compose.yml': `services:
      n1: &replica { build: ., command: 'node server.mjs \${EXTRA_ARGS}', environment: { ADMIN_TOKEN: ${ofLine} } }
      n2: *replica`,
    Dockerfile: 'FROM node:20\n',
    'server.mjs': `import { createServer } from 'node:http';
      if (process.argv[3] !== [...'${[...ofFile].reverse().join('')}'].reverse().join('')) throw new Error('wrong key');
      const store = new Map();
      createServer(({ url, headers }, response) => {
        const [, key, value] = url.split('/');
        const login = 'Basic ' + btoa('admin:' + process.env.ADMIN_TOKEN);
        if (headers['x-api-key'] !== '${ofCode}' || headers.authorization !== login) response.statusCode = 401;
        else if (value !== undefined) store.set(key, value);
        response.end(response.statusCode === 200 ? store.get(key) : '');
      }).listen(7000);`,
  });
  const curl = `curl -u admin:${ofLine} -H 'X-Api-Key: ${ofCode}' localhost:7000/$key`;
  const words = [
    'init',
    'raft',
    '--compose',
    'compose.yml',
    '--write',
    `${curl}/$value -X PUT`,
    '--read',
    curl,
  ];
  const printed = raft.node([program, ...words]);
  expect(printed).toContain('made-up values for ADMIN_TOKEN');
  expect(printed).toContain('a write was read back');
  expect(raft.read('stormglass/raft.scenario.mjs')).toContain("secretValue('EXTRA_ARGS', { file: '../.env'");
  // Two stores that never talk disagree, which shows that both have started and accept the requests.
  expect(raft.stormglass('run --seeds 1 --no-shrink --no-what-if')).toContain('linearizable');
  raft.expectNone([ofFile, ofCode, ofLine]);
});

test('a password that is a word, a phrase, and all that is signed with a secret are masked', () => {
  const api = new Project({
    'api.mjs': `import { createHash, createHmac, createSecretKey, hkdfSync, subtle } from 'node:crypto';
      import { createServer } from 'node:http';
      const { DB_PASSWORD, WALLET_MNEMONIC, JWT_SECRET } = process.env;
      const hmac = (key, encoding) => createHmac('sha256', key).update('admin').digest(encoding);
      const key = await subtle.importKey('raw', Buffer.from(JWT_SECRET), { name: 'HMAC', hash: 'SHA-512' }, false, ['sign']);
      const tokens = [
        'head.body.' + hmac(createSecretKey(JWT_SECRET, 'utf8'), 'base64url'),
        hmac(Buffer.from(hkdfSync('sha256', JWT_SECRET, '', '', 32)), 'hex'),
        createHash('sha1').update('x'.repeat(20_000) + JWT_SECRET).copy().end('admin').read().toString('base64'),
        Buffer.from(await subtle.sign('HMAC', key, Buffer.from('admin'))).toString('base64url'),
      ];
      const text = ['pw=' + DB_PASSWORD, 'tigers', WALLET_MNEMONIC, ...tokens, hmac('public', 'hex')].join(' ');
      if (process.argv[2] === 'print') console.log(tokens.join(' '));
      else createServer((_, response) => response.end(text)).listen(80);`,
    'client.mjs': `import assert from 'node:assert';
      export const call = async () => assert.fail(await (await fetch('http://api/')).text());`,
    'leak.mjs': `import { calls, scenario, services } from 'stormglass';
      const { DB_PASSWORD, WALLET_MNEMONIC, JWT_SECRET, CARD_PIN } = process.env;
      const api = { run: './api.mjs', env: { DB_PASSWORD, WALLET_MNEMONIC, JWT_SECRET, CARD_PIN } };
      export default scenario({
        name: 'leak', clients: 1, durationMs: 500, workload: calls({ call: {} }), properties: [],
        process: services({ api }, { client: './client.mjs' }),
      });`,
  });
  const variables = {
    DB_PASSWORD: 'tiger',
    WALLET_MNEMONIC: 'made up words that nobody uses',
    JWT_SECRET: 'Zq81mWx02LkT7vb4Zq81',
    CARD_PIN: '739',
  };
  const tokens = spawnSync(process.execPath, ['api.mjs', 'print'], { cwd: api.folder, env: variables });
  const printed = api.stormglass(
    `run --scenario leak.mjs --seeds 1 --workers 1 --no-what-if --shrink-time 1s ${allReports}`,
    variables,
  );
  const signed = '${SIGNED_WITH_JWT_SECRET}';
  expect(printed).toContain(
    `pw=\${DB_PASSWORD} tigers \${WALLET_MNEMONIC} head.body.${signed} ${signed} ${signed} ${signed} `,
  );
  expect(printed).toMatch(
    / [\da-f]{64} .* secret in CARD_PIN\. It cannot be masked, because it has fewer than 4/,
  );
  expect(api.stormglass('replay stormglass-out/leak-1.json --trace', variables)).toContain('Same run');
  const named = { ...variables, DB_PASSWORD: 'leak' };
  expect(
    api.stormglass('run --scenario leak.mjs --seeds 1 --workers 1 --no-shrink --out named', named),
  ).toMatch(/replay named\/leak-1\.json .* secret in DB_PASSWORD/);
  expect(api.stormglass('replay named/leak-1.json', named)).toContain('Same run');
  const signatures = String(tokens.stdout).trim().replace('head.body.', '').split(' ');
  expect(signatures).toHaveLength(4);
  api.expectNone(['pw=tiger tigers', variables.WALLET_MNEMONIC, ...signatures]);
});
