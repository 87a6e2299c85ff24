import { expect, test, vi } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';
import { remembered } from './derived-keys.ts';

test('a result is derived once, until thousands of others have pushed it out', () => {
  const derive = vi.fn(() => new ArrayBuffer(1));
  for (const inputs of [['ab', 'c'], ['a', 'bc'], ['ab', 'c'], [1], ['1'], [1]]) remembered(inputs, derive);
  expect(derive).toHaveBeenCalledTimes(4);
  for (let i = 0; i < 5_000; i += 1) remembered(['other', i], () => new ArrayBuffer(1));
  remembered([1], derive);
  expect(derive).toHaveBeenCalledTimes(5);
});

test('each input counts, errors stay, and a program may wipe its result', () =>
  expectSameAsNode(`
    import crypto from 'node:crypto';
    import { promisify } from 'node:util';
    const web = async (password, salt, iterations, length, hash) => {
      const key = await crypto.subtle.importKey('raw', Buffer.from(password), 'PBKDF2', false, ['deriveBits']);
      const how = { name: 'PBKDF2', salt: Buffer.from(salt), iterations, hash };
      return Buffer.from(await crypto.subtle.deriveBits(how, key, length * 8));
    };
    const cases = [
      [[crypto.scryptSync, promisify(crypto.scrypt)], ['a', 'b', 8, { N: 4 }],
        [['c'], ['c', 1], [9], [{ N: 8 }, { N: 4, r: 2 }, { N: 4, p: 2 }, { cost: 2 }, { N: 4, maxmem: 1 }, { N: 3 }]]],
      [[crypto.pbkdf2Sync, promisify(crypto.pbkdf2), web], ['a', 'b', 2, 8, 'SHA-256'], [['c'], ['c'], [3], [9], ['SHA-1']]],
    ];
    for (const [functions, usual, others] of cases)
      for (const derive of [...functions, ...functions])
        for (const args of [usual, usual, ...others.flatMap((list, i) => list.map((one) => usual.with(i, one)))])
          try {
            const key = await derive(...args);
            console.log(key.toString('hex'), key.buffer.byteLength);
            key.fill(0);
          } catch (error) {
            console.log(error.code);
          }`));

test('a remembered result takes the same virtual time', async () => {
  const program = `
    import { scrypt } from 'node:crypto';
    scrypt('only', 'here', 8, { N: 4 }, (_, key) => console.log(key.toString('hex'), performance.now()));`;
  const first = await runProgram(program);
  expect((await runProgram(program)).lines).toEqual(first.lines);
});

/** The shape of the package's functions. Their own result is 'own'. */
function nobleFile(name: string, settings: string, isModule: boolean): string {
  const given = `${name === 'pbkdf2' ? 'hash, ' : ''}password, salt, opts`;
  const head = isModule ? 'export ' : '';
  return `
    const utils = { asyncLoop: async () => console.log('pause') }, { asyncLoop } = utils;
    function ${name}Init(${given}) {
      if (opts.dkLen < 1) throw new Error('bad length');
      return opts;
    }
    ${head}function ${name}(${given}) {
      const { ${settings} } = ${name}Init(${given});
      return Buffer.from('own');
    }
    ${head}async function ${name}Async(${given}) {
      const { ${settings} } = ${name}Init(${given});
      await ${isModule ? 'asyncLoop' : '(0, utils.asyncLoop)'}();
      return Buffer.from('own');
    }
    ${isModule ? '' : `exports.${name} = ${name}; exports.${name}Async = ${name}Async;`}`;
}

test.each(['module', 'commonjs'])('@noble/hashes gets its keys from Node, as %s', async (type) => {
  const { lines } = await runProgram({
    'node_modules/@noble/hashes/package.json': JSON.stringify({ name: '@noble/hashes', type }),
    'node_modules/@noble/hashes/scrypt.js': nobleFile('scrypt', 'N, r, p, dkLen', type === 'module'),
    'node_modules/@noble/hashes/pbkdf2.js': nobleFile('pbkdf2', 'c, dkLen', type === 'module'),
    'program.mjs': `
      import { createHash, pbkdf2Sync, scryptSync } from 'node:crypto';
      import { pbkdf2, pbkdf2Async } from '@noble/hashes/pbkdf2.js';
      import { scrypt, scryptAsync } from '@noble/hashes/scrypt.js';
      const hashOf = (name) => Object.assign((data) => createHash(name).update(data).digest(), { blockLen: 64 });
      const costs = { N: 512, r: 2, p: 1, c: 1000, dkLen: 8 };
      const right = [scryptSync('a', 'b', 8, costs), pbkdf2Sync('a', 'b', 1000, 8, 'sha256')];
      const show = (key) => console.log(right.some((one) => one.equals(key)) ? key.constructor.name : String(key));
      show(scrypt('a', 'b', costs));
      show(await scryptAsync('a', 'b', costs));
      show(pbkdf2(hashOf('sha256'), 'a', 'b', costs));
      show(await pbkdf2Async(hashOf('sha256'), 'a', 'b', costs));
      show(pbkdf2(hashOf('md5'), 'a', 'b', costs));
      for (const other of [{ N: 2 }, { N: 65536, r: 1 }, { onProgress() {} }]) show(scrypt('a', 'b', { ...costs, ...other }));
      await scryptAsync('a', 'b', { ...costs, dkLen: 0 }).catch((error) => console.log(error.message));`,
  });
  const native = ['Uint8Array', 'pause', 'Uint8Array'];
  expect(lines).toEqual([...native, ...native, 'own', 'own', 'own', 'own', 'bad length']);
});

test.each(['scryptSync("a", "b", 8, { maxmem: 1 })', 'scrypt("a", "b", 8, { maxmem: 1 }, () => {})'])(
  'a refused %s does not break the keys of a later run',
  async (call) => {
    await runProgram(`import crypto from 'node:crypto'; try { crypto.${call}; } catch {}`);
    const { lines } = await runProgram(`import crypto from 'node:crypto';
      const pem = crypto.generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });
      console.log(crypto.createPrivateKey(pem).type);`);
    expect(lines).toEqual(['private']);
  },
);
