/** Files that stand in for native addons which hash passwords. */

const argon2 = `// Stands in for argon2 and @node-rs/argon2. It verifies their hashes, and they verify its own.
// New hashes have the lowest cost, because each seed makes many. Never use this file in production.
const { randomBytes } = require('node:crypto');
const wasm = require('hash-wasm');

const kinds = [wasm.argon2d, wasm.argon2i, wasm.argon2id];

function compute(password, options, outputType) {
  return kinds[options.type ?? options.algorithm ?? 2]({
    password,
    salt: options.salt ?? randomBytes(16),
    secret: options.secret,
    hashLength: options.hashLength ?? options.outputLen ?? 32,
    iterations: 1,
    parallelism: 1,
    memorySize: 8,
    outputType,
  });
}

exports.hashRaw = async (password, options) => Buffer.from(await compute(password, options ?? {}, 'binary'));
exports.hash = async (password, options) =>
  options?.raw ? exports.hashRaw(password, options) : compute(password, options ?? {}, 'encoded');
exports.verify = async (hash, password, options) =>
  password.length > 0 && wasm.argon2Verify({ hash, password, secret: options?.secret });
exports.needsRehash = () => false;
exports.argon2d = 0;
exports.argon2i = 1;
exports.argon2id = 2;
exports.Algorithm = { Argon2d: 0, Argon2i: 1, Argon2id: 2 };
exports.Version = { V0x10: 0, V0x13: 1 };
`;

const bcrypt = `// Stands in for @node-rs/bcrypt. It verifies its hashes.
// New hashes have the lowest cost, because each seed makes many. Never use this file in production.
const bcrypt = require('bcryptjs');

const cost = 4;

exports.DEFAULT_COST = 12;
exports.genSaltSync = () => bcrypt.genSaltSync(cost);
exports.genSalt = async () => exports.genSaltSync();
exports.hashSync = (password) => bcrypt.hashSync(String(password), cost);
exports.hash = async (password) => exports.hashSync(password);
exports.verifySync = (password, hash) => bcrypt.compareSync(String(password), String(hash));
exports.verify = async (password, hash) => exports.verifySync(password, hash);
exports.compareSync = exports.verifySync;
exports.compare = exports.verify;
`;

export const standInFiles = [
  { path: 'argon2.cjs', about: 'stands in for argon2; new hashes are cheap', text: argon2 },
  { path: 'bcrypt.cjs', about: 'stands in for @node-rs/bcrypt; new hashes are cheap', text: bcrypt },
];
