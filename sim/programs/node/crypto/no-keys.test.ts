import { test } from 'vitest';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('a text that is no key is refused each time, with a new error', () =>
  expectSameAsNode(`
    import crypto from 'node:crypto';
    const { privateKey } = crypto.generateKeyPairSync('ed25519');
    const pem = privateKey.export({ type: 'pkcs8', format: 'pem' });
    for (const create of [crypto.createPrivateKey, crypto.createPublicKey])
      for (const key of ['a secret', 'a secret', 'a secret', pem, pem, 7, 7])
        try {
          console.log(create.name, create.length, create(key).type);
        } catch (error) {
          console.log(error instanceof Error, error.name, error.message, { ...error });
          error.code = error.message = 'changed';
        }
  `));
