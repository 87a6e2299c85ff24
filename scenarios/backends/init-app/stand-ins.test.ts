import { createRequire } from 'node:module';
import { promisify } from 'node:util';
import { compileFunction } from 'node:vm';
import { expect, test } from 'vitest';
import { standInFiles } from './stand-ins.ts';

interface Argon2 {
  hash(password: string, options?: object): Promise<string>;
  verify(hash: string, password: string): Promise<boolean>;
}

const argon2 = {} as Argon2;
compileFunction(standInFiles[0]!.text, ['exports', 'require'])(argon2, createRequire(import.meta.url));

test('the stand-in for argon2 verifies a hash of the addon', async () => {
  const hash =
    '$argon2id$v=19$m=1024,t=2,p=4$zk3n/HuRNF+rygd6Yp+2sA$wv9UbDRev4I90TL7iToyKFxGftshdMscQO2IZrPIia8';
  expect([await argon2.verify(hash, 'right'), await argon2.verify(hash, 'wrong')]).toEqual([true, false]);
});

test('it writes hashes in the same format, each with its own salt', async () => {
  const hash = await argon2.hash('right', { type: 1, memoryCost: 65_536 });
  expect(hash).toMatch(/^\$argon2i\$v=19\$m=8,t=1,p=1\$/);
  expect(hash).not.toBe(await argon2.hash('right', { type: 1 }));
  expect([await argon2.verify(hash, 'right'), await argon2.verify(hash, '')]).toEqual([true, false]);
});

test('the stand-in for bcrypt makes cheap hashes in each style of call, and verifies others', async () => {
  // bcryptjs has the functions of bcrypt.
  const real = createRequire(import.meta.url)('bcrypt');
  const bcrypt = {} as typeof real;
  compileFunction(standInFiles[1]!.text, ['exports', 'require'])(bcrypt, () => real);
  const hashes = [
    bcrypt.hashSync('right', 12),
    await bcrypt.hash(Buffer.from('right'), 12),
    await bcrypt.hash('right', await bcrypt.genSalt(12)),
    await promisify(bcrypt.hash)('right', await promisify(bcrypt.genSalt)(12)),
  ];
  for (const hash of hashes)
    expect([real.getRounds(hash), real.compareSync('right', hash)]).toEqual([4, true]);
  const other = real.hashSync('right', 5);
  expect([await bcrypt.compare('right', other), await bcrypt.verify('wrong', other)]).toEqual([true, false]);
  await expect(bcrypt.hash(undefined, 12)).rejects.toThrow();
});

test('the stand-in for a rate limiter keeps its options and its other exports, and raises the limit', () => {
  type Limiter = (options: object) => object;
  const real = Object.assign((options: object) => options, { MemoryStore: Map });
  const module = { exports: {} as Limiter & Record<string, unknown> };
  const { text } = standInFiles.find(({ path }) => path === 'express-rate-limit.cjs')!;
  compileFunction(text, ['module', 'require'])(module, () => real);
  const { exports: limiter } = module;
  expect(limiter({ max: 5, windowMs: 9 })).toEqual({ max: 1e9, limit: 1e9, windowMs: 9 });
  expect({ ...limiter }).toEqual({ default: limiter, rateLimit: limiter, MemoryStore: Map });
});
