/** Programs make keys, sign and encrypt as on Node. All random numbers come from the seed. */
import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';
import { expectSameEnding } from '../../kernel/ending.test-support.ts';
import { expectSameAsNode, outputsOf } from '../../same-as-node.test-support.ts';

test('pairs of keys, and their signatures', () =>
  expectSameAsNode(`
    import crypto from 'node:crypto';
    import { promisify } from 'node:util';
    const data = Buffer.from('hello');
    const kinds = [
      ['rsa', { modulusLength: 1024 }], ['dsa', { modulusLength: 1024, divisorLength: 160 }], ['ed25519'], ['ed448'],
      ['rsa-pss', { modulusLength: 1024, hashAlgorithm: 'sha256', mgf1HashAlgorithm: 'sha256', saltLength: 16 }],
      ...['P-256', 'secp521r1', 'secp256k1', 'brainpoolP256r1'].map((namedCurve) => ['ec', { namedCurve }]),
    ];
    for (const [type, options] of kinds) {
      const { publicKey, privateKey } = crypto.generateKeyPairSync(type, options);
      const hash = type.startsWith('ed') ? null : 'sha256';
      const signature = crypto.sign(hash, data, privateKey);
      const isRight = crypto.verify(hash, data, publicKey, signature);
      const pieces = hash && crypto.createSign(hash).update('hel').update('lo').sign(privateKey, 'hex');
      console.log(type, isRight, hash && crypto.createVerify(hash).update(data).verify(publicKey, pieces, 'hex'),
        crypto.verify(hash, Buffer.from('other'), publicKey, signature), publicKey.asymmetricKeyDetails, signature.length > 20);
    }
    const { publicKey, privateKey } = crypto.generateKeyPairSync('rsa', { modulusLength: 1024 });
    for (const saltLength of [-1, -2, 0, 20, undefined]) {
      const signature = crypto.sign('sha1', data, { key: privateKey, padding: 6, saltLength });
      console.log(saltLength, crypto.verify('sha1', data, { key: publicKey, padding: 6, saltLength }, signature));
    }
    for (const options of [{}, { padding: 4 }, { oaepHash: 'sha256', oaepLabel: Buffer.from('label') }])
      console.log(String(crypto.privateDecrypt({ key: privateKey, ...options }, crypto.publicEncrypt({ key: publicKey, ...options }, data))));
    console.log(crypto.publicEncrypt({ key: publicKey, padding: 1 }, data).length);
    console.log(Object.keys(await promisify(crypto.generateKeyPair)('x25519')));
    const wrong = [['rsa', {}], ['rsa', { modulusLength: -1 }], ['ec', { namedCurve: 'none' }], ['none'], ['ec'], ['dh', { group: 'none' }]];
    for (const given of wrong) try { crypto.generateKeyPairSync(...given); } catch ({ code, message }) { console.log(code, message); }`));

test('keys with a password, and secret keys', () =>
  expectSameAsNode(`
    import crypto from 'node:crypto';
    const encoding = { type: 'pkcs8', cipher: 'aes-256-cbc', passphrase: 'top secret' };
    const { publicKey, privateKey } = crypto.generateKeyPairSync('ec', { namedCurve: 'P-384',
      publicKeyEncoding: { type: 'spki', format: 'pem' }, privateKeyEncoding: { ...encoding, format: 'pem' } });
    console.log(privateKey.split('\\n')[0], publicKey.split('\\n')[0]);
    console.log(crypto.createPrivateKey({ key: privateKey, passphrase: 'top secret' }).asymmetricKeyDetails);
    const again = crypto.createPrivateKey({ key: privateKey, passphrase: 'top secret' }).export({ ...encoding, format: 'der' });
    console.log(crypto.createPublicKey({ key: again, format: 'der', type: 'pkcs8', passphrase: 'top secret' }).type);
    for (const [type, options, kind] of [['rsa', { modulusLength: 1024 }, 'pkcs1'], ['ec', { namedCurve: 'P-256' }, 'sec1']]) {
      const pem = crypto.generateKeyPairSync(type, options).privateKey.export({ ...encoding, type: kind, format: 'pem' });
      console.log(pem.split('\\n').slice(0, 2), crypto.createPrivateKey({ key: pem, passphrase: 'top secret' }).asymmetricKeyType);
    }
    console.log(Object.keys(crypto.generateKeyPairSync('ed25519', { privateKeyEncoding: { format: 'jwk' } }).privateKey).sort());
    console.log(crypto.generateKeySync('aes', { length: 192 }).symmetricKeySize, crypto.generateKeySync('hmac', { length: 80 }).symmetricKeySize);
    crypto.generateKey('hmac', { length: 64 }, (error, key) => console.log(error, key.export().length));
    console.log(crypto.generatePrimeSync(64, { bigint: true }).toString(2).length, crypto.generatePrimeSync(32, { add: 12n, rem: 11n, bigint: true }) % 12n);
    console.log(crypto.checkPrimeSync(crypto.generatePrimeSync(64, { safe: true })));`));

test('the asynchronous context of callbacks', () =>
  expectSameAsNode(`
    import crypto from 'node:crypto';
    import { AsyncLocalStorage } from 'node:async_hooks';
    const context = new AsyncLocalStorage();
    const { privateKey } = crypto.generateKeyPairSync('ed25519');
    const within = (name, call) => new Promise((resolve) =>
      context.run(name, () => call((error) => { console.log(name, context.getStore(), error === null); resolve(); })));
    await within('randomInt', (done) => crypto.randomInt(5, done));
    await within('generateKeyPair', (done) => crypto.generateKeyPair('ed25519', undefined, done));
    await within('generateKey', (done) => crypto.generateKey('hmac', { length: 64 }, done));
    await within('generatePrime', (done) => crypto.generatePrime(32, done));
    await within('sign', (done) => crypto.sign(null, Buffer.from('x'), privateKey, done));
    await within('verify', (done) => crypto.verify(null, Buffer.from('x'), privateKey, Buffer.alloc(64), done));
    await within('checkPrime', (done) => crypto.checkPrime(7n, done));
    await within('digest', (done) => crypto.subtle.digest('SHA-1', new Uint8Array(1)).then(done));`));

test('wrong arguments of WebCrypto, and buffers that are used again', () =>
  expectSameAsNode(`
    const { subtle } = globalThis.crypto;
    const show = async (call) => { try { console.log(Buffer.from(await call()).toString('hex')); }
      catch ({ name, code, message }) { console.log(name, code, /passed algorithm/.test(message) || message); } };
    const data = new Uint8Array([1, 2, 3]);
    await show(() => subtle.digest('SHA-256', 'text'));
    await show(() => subtle.digest('SHA-256'));
    await show(() => subtle.digest(undefined, data));
    await show(() => subtle.digest('MD5', data));
    await show(() => (0, subtle.digest)('SHA-256', data));
    await show(() => { const made = subtle.digest('SHA-256', data); data.fill(0); return made; });
    const key = await subtle.importKey('raw', new Uint8Array(16), 'AES-CBC', true, ['encrypt', 'wrapKey']);
    const iv = new Uint8Array(16);
    await show(() => { const made = subtle.encrypt({ name: 'AES-CBC', iv }, key, data); iv.fill(9); data.fill(9); return made; });
    await show(() => subtle.encrypt({ name: 'AES-CBC' }, key, data));
    await show(() => subtle.wrapKey('raw', key, key, { name: 'AES-CBC', iv }));
    const secret = await subtle.importKey('raw', data, 'PBKDF2', false, ['deriveBits']);
    const onlyKeys = await subtle.importKey('raw', data, 'HKDF', false, ['deriveKey']);
    const how = { name: 'PBKDF2', hash: 'SHA-256', salt: data, iterations: 2 };
    for (const length of [128, 100, 0, null, undefined]) await show(() => subtle.deriveBits(how, secret, length));
    await show(() => subtle.deriveBits({ ...how, iterations: 0 }, secret, 128));
    await show(() => subtle.deriveBits({ ...how, salt: 'salt' }, secret, 128));
    await show(() => subtle.deriveBits({ name: 'HKDF', hash: 'SHA-1', salt: data, info: data }, onlyKeys, 128));
    const [one, other] = await Promise.all(['P-256', 'P-384'].map((namedCurve) =>
      subtle.generateKey({ name: 'ECDH', namedCurve }, false, ['deriveBits'])));
    await show(() => subtle.deriveBits({ name: 'ECDH', public: other.publicKey }, one.privateKey, 128));
    await show(() => subtle.deriveBits({ name: 'ECDH', public: one.publicKey }, one.privateKey, 1000));
    const bits = (length) => subtle.deriveBits({ name: 'ECDH', public: one.publicKey }, one.privateKey, length);
    console.log((await bits(null)).byteLength, (await bits(12)).byteLength, new Uint8Array(await bits(12))[1] & 15);
    const wrapping = await subtle.generateKey({ name: 'AES-KW', length: 128 }, false, ['wrapKey', 'unwrapKey']);
    const wrapped = await subtle.wrapKey('jwk', key, wrapping, 'AES-KW');
    console.log((await subtle.unwrapKey('jwk', wrapped, wrapping, 'AES-KW', 'AES-CBC', true, ['encrypt'])).algorithm);
    await show(() => subtle.generateKey({ name: 'HMAC', hash: 'SHA-256' }, false, []));`));

test('random numbers, and what is wrong with their arguments', () =>
  expectSameAsNode(`
    import crypto from 'node:crypto';
    import { promisify } from 'node:util';
    const show = (call) => { try { const made = call(); console.log(typeof made === 'number' || made?.length); }
      catch ({ name, code, message }) { console.log(name, code, message); } };
    for (const size of [undefined, 'x', {}, 1.5, 0, 5]) show(() => crypto.randomBytes(size));
    const bytes = Buffer.alloc(10);
    crypto.randomFillSync(bytes, 5, 3);
    console.log(bytes.subarray(0, 5), bytes.subarray(8), bytes.subarray(5, 8).equals(Buffer.alloc(3)));
    for (const given of [[bytes, 11], [bytes, 1, 10], ['x'], [bytes, 'x']]) show(() => crypto.randomFillSync(...given));
    for (const given of [[], [0], ['x'], [5, 1], [0, 2 ** 48], [1.5], [-5, 5], [2 ** 47]]) show(() => crypto.randomInt(...given));
    for (const given of [[], [{ disableEntropyCache: true }], [1], [{ disableEntropyCache: '' }]]) show(() => crypto.randomUUID(...given));
    for (const given of [new Float32Array(1), new Uint8Array(65_537), new Uint8Array(5)]) show(() => crypto.getRandomValues(given));
    for (const name of ['pbkdf2', 'hkdf']) show(() => crypto[name]('a', 'b', 1, 20, 'none', () => {}));
    for (const name of ['scrypt', 'randomBytes']) show(() => crypto[name](1, 2, 3));
    console.log((await promisify(crypto.scrypt)('a', 'b', 8)).toString('hex'), (await promisify(crypto.randomBytes)(3)).length);
    crypto.randomInt(3, (error, number) => console.log(error, number < 3));`));

test('secrets of two parties', () =>
  expectSameAsNode(`
    import crypto from 'node:crypto';
    const group = [crypto.getDiffieHellman('modp14'), new crypto.DiffieHellmanGroup('modp14')];
    const curve = [crypto.createECDH('secp256k1'), new crypto.ECDH('secp256k1')];
    const own = crypto.createDiffieHellman(512);
    const prime = [own, crypto.createDiffieHellman(own.getPrime(), own.getGenerator())];
    for (const [a, b] of [group, curve, prime]) {
      const [ofA, ofB] = [a.generateKeys(), b.generateKeys()];
      console.log(a.computeSecret(ofB).equals(b.computeSecret(ofA)), a.getPublicKey().equals(ofA), a.generateKeys().equals(ofA));
    }
    console.log(own instanceof crypto.DiffieHellman, own.verifyError);
    for (const [type, options] of [['x25519'], ['x448'], ['dh', { group: 'modp14' }], ['ec', { namedCurve: 'P-256' }]]) {
      const [a, b] = [crypto.generateKeyPairSync(type, options), crypto.generateKeyPairSync(type, options)];
      const [one, two] = [[a, b], [b, a]].map(([{ privateKey }, { publicKey }]) => crypto.diffieHellman({ privateKey, publicKey }));
      console.log(type, one.equals(two), one.length > 30);
    }`));

test('signatures and ciphers of WebCrypto', () =>
  expectSameAsNode(`
    const { subtle } = crypto;
    const data = new TextEncoder().encode('hello');
    const text = (bytes) => Buffer.from(bytes).toString();
    const show = async (name, work) => { try { console.log(name, await work()); } catch (error) { console.log(name, error.name.replace('Exception', 'Error'), error instanceof DOMException); } };
    console.log(subtle instanceof SubtleCrypto, crypto instanceof Crypto, String(crypto), Object.keys(crypto));
    const rsa = { modulusLength: 1024, publicExponent: new Uint8Array([1, 0, 1]), hash: 'SHA-256' };
    const signing = [{ name: 'HMAC', hash: 'SHA-512' }, { name: 'RSA-PSS', ...rsa, saltLength: 32 }, { name: 'RSASSA-PKCS1-v1_5', ...rsa },
      { name: 'ECDSA', hash: 'SHA-384', namedCurve: 'P-384' }, { name: 'Ed25519' }];
    for (const way of signing) await show(way.name, async () => {
      const made = await subtle.generateKey(way, true, ['sign', 'verify']);
      const { privateKey = made, publicKey = made } = made;
      const signature = await subtle.sign(way, privateKey, data);
      const { kty, alg, key_ops } = await subtle.exportKey('jwk', publicKey);
      return [signature.byteLength, await subtle.verify(way, publicKey, signature, data), await subtle.verify(way, publicKey, signature, signature),
        privateKey.usages, publicKey.usages, publicKey instanceof CryptoKey, kty, alg, key_ops];
    });
    for (const name of ['AES-GCM', 'AES-CBC', 'AES-CTR']) await show(name, async () => {
      const key = await subtle.generateKey({ name, length: 256 }, true, ['encrypt', 'decrypt']);
      const way = { name, iv: new Uint8Array(16), counter: new Uint8Array(16), length: 64 };
      return text(await subtle.decrypt(way, key, await subtle.encrypt(way, key, data)));
    });
    await show('RSA-OAEP', async () => {
      const { publicKey, privateKey } = await subtle.generateKey({ name: 'RSA-OAEP', ...rsa }, false, ['encrypt', 'decrypt']);
      return text(await subtle.decrypt('RSA-OAEP', privateKey, await subtle.encrypt('RSA-OAEP', publicKey, data)));
    });
    const key = (name, uses, extractable = false) => subtle.importKey('raw', data, name, extractable, uses);
    const hmac = { name: 'HMAC', hash: 'SHA-256' };
    await show('not extractable', async () => subtle.exportKey('raw', await key(hmac, ['sign'])));
    await show('not for this', async () => subtle.sign('HMAC', await key(hmac, ['verify']), data));
    await show('no use', () => subtle.generateKey(hmac, true, []));
    await show('unknown', () => subtle.digest('MD5', data));
    await show('wrong text', async () => subtle.decrypt({ name: 'AES-GCM', iv: data },
      await subtle.generateKey({ name: 'AES-GCM', length: 256 }, true, ['decrypt']), new Uint8Array(40)));`));

test('derived and wrapped keys of WebCrypto', () =>
  expectSameAsNode(`
    const { subtle } = crypto;
    const data = new TextEncoder().encode('hello');
    const hex = (bytes) => Buffer.from(bytes).toString('hex');
    const way = { name: 'ECDH', namedCurve: 'P-256' };
    const [a, b] = [await subtle.generateKey(way, true, ['deriveBits', 'deriveKey']), await subtle.generateKey(way, true, ['deriveBits'])];
    const derived = await subtle.deriveKey({ ...way, public: b.publicKey }, a.privateKey, { name: 'AES-GCM', length: 128 }, true, ['encrypt']);
    console.log(derived.algorithm, (await subtle.exportKey('raw', b.publicKey)).byteLength);
    console.log(hex(await subtle.exportKey('raw', derived)) === hex(await subtle.deriveBits({ ...way, public: a.publicKey }, b.privateKey, 128)));
    for (const name of ['PBKDF2', 'HKDF']) {
      const key = await subtle.importKey('raw', data, name, false, ['deriveBits']);
      console.log(name, hex(await subtle.deriveBits({ name, hash: 'SHA-256', salt: data, info: data, iterations: 10 }, key, 256)));
    }
    const hmac = { name: 'HMAC', hash: 'SHA-256' };
    const wrapping = await subtle.generateKey({ name: 'AES-KW', length: 256 }, true, ['wrapKey', 'unwrapKey']);
    const secret = await subtle.generateKey(hmac, true, ['sign']);
    const wrapped = await subtle.wrapKey('raw', secret, wrapping, 'AES-KW');
    const unwrapped = await subtle.unwrapKey('raw', wrapped, wrapping, 'AES-KW', hmac, true, ['sign']);
    console.log(wrapped.byteLength, hex(await subtle.exportKey('raw', unwrapped)) === hex(await subtle.exportKey('raw', secret)));
    const jwk = await subtle.importKey('jwk', { kty: 'oct', k: 'AAAA' }, hmac, true, ['sign']);
    console.log(jwk.type, hex(await subtle.sign('HMAC', jwk, data)), hex(await subtle.digest('sha-256', data)));`));

test('contexts reach the callbacks of crypto', () =>
  expectSameEnding(`
    import { AsyncLocalStorage } from 'node:async_hooks';
    import { pbkdf2, randomBytes } from 'node:crypto';
    const user = new AsyncLocalStorage();
    const first = new Promise((done) => user.run('Ann', () => randomBytes(8, () => done(console.log(user.getStore())))));
    user.run('Bob', () => pbkdf2('a', 'b', 1, 8, 'sha1', () => first.then(() => setTimeout(() => console.log(user.getStore())))));`));

test('keys and signatures are the same in each run of a seed', async () => {
  const text = `
    const crypto = require('crypto');
    for (const [type, options] of [['rsa', { modulusLength: 1024 }], ['ec', { namedCurve: 'P-256' }], ['ed25519']]) {
      const { privateKey } = crypto.generateKeyPairSync(type, options);
      const key = type === 'rsa' ? { key: privateKey, padding: 6 } : privateKey;
      console.log(privateKey.export({ type: 'pkcs8', format: 'der', cipher: 'aes-128-cbc', passphrase: 'x' }).toString('hex').slice(0, 400));
      console.log(crypto.sign(type === 'ed25519' ? null : 'sha256', Buffer.from('hello'), key).toString('hex'));
    }
    console.log(crypto.createECDH('secp256k1').generateKeys('hex'), crypto.getDiffieHellman('modp14').generateKeys('hex').slice(0, 400));`;
  const { node, simulated } = await outputsOf(text, 'program.cjs');
  expect(simulated).toHaveLength(7);
  expect((await runProgram(text, { file: 'program.cjs' })).lines).toEqual(simulated);
  // Node draws its own.
  expect(simulated).not.toEqual(node);
});
