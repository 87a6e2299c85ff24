import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';

const file = 'program.cjs';

test('the callbacks of an addon are events of the world, in the context of their call', async () => {
  const text = `
    const bcrypt = require('bcrypt');
    const request = new (require('node:async_hooks').AsyncLocalStorage)();
    const hash = bcrypt.hashSync('tea', 4);
    const began = performance.now();
    request.run('first', () => bcrypt.compare('tea', hash, (error, same) => {
      console.log(error, same, request.getStore(), performance.now() - began >= 1, hash);
    }));
    try { bcrypt.hashSync('tea', 'no salt'); } catch (error) { console.log(error instanceof Error, error.message.slice(0, 12)); }
    setImmediate(() => console.log('immediate'));`;
  const run = () => runProgram(text, { file, addons: ['bcrypt'] });
  const first = await run();
  expect(first.lines).toEqual([
    'true Invalid salt',
    'immediate',
    expect.stringMatching(/^undefined true first true \$2b\$04\$/),
  ]);
  // The salt comes from the simulated node:crypto.
  expect(await run()).toEqual(first);
});

test('a package allows its build for this platform, whose promises settle, also in a thread', async () => {
  const files = {
    [file]: `new (require('node:worker_threads').Worker)('./thread.cjs');`,
    'thread.cjs': `
      const argon2 = require('@node-rs/argon2');
      const options = { memoryCost: 64, timeCost: 1 };
      (async () => {
        const hash = await argon2.hash('tea', options);
        const raw = await argon2.hashRaw(Buffer.from('tea'), options);
        const refused = await argon2.hash('tea', { memoryCost: 1 }).catch((error) => error instanceof Error);
        console.log(await argon2.verify(hash, 'tea'), Buffer.isBuffer(raw), raw.length, refused);
      })();`,
  };
  const { lines } = await runProgram(files, { file, addons: ['@node-rs/argon2'] });
  expect(lines).toEqual(['true true 32 true']);
});

test.each(['bcrypt', '@node-rs/argon2'])('the refusal of %s names it and both options', async (name) => {
  await expect(runProgram(`require('${name}')`, { file, addons: ['sharp'] })).rejects.toMatchObject({
    message: expect.stringContaining(`the native addon of ${name} cannot be simulated`) as string,
    next: expect.stringMatching(`allows only 'sharp'. Add '${name}' to its addons.* modules: `) as string,
  });
});

test('an allowed addon that does not load is no mistake of the program', async () => {
  const files = { [file]: `require('broken')`, 'node_modules/broken/index.node': 'no library' };
  const run = runProgram(files, { file, addons: ['broken'] });
  await expect(run).rejects.toThrow('the native addon of broken does not load');
});
