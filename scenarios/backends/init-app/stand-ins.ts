/** The stubs that `init app` writes for packages that cannot run, are too slow, or would block clients. */

const argon2 = `// A mock of argon2 and @node-rs/argon2. Its hashes are compatible with theirs.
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

const bcrypt = `// A mock of bcrypt, bcryptjs and @node-rs/bcrypt. Its hashes are compatible with theirs.
// New hashes have the lowest cost, because each seed makes many. Never use this file in production.
const bcrypt = require('bcryptjs');

const cost = 4;
const text = (value) => (Buffer.isBuffer(value) ? String(value) : value);
const cheap = (salt) => (typeof salt === 'string' ? salt : cost);
const callback = (args) => args.filter((one) => typeof one === 'function');

exports.DEFAULT_COST = 12;
exports.getRounds = bcrypt.getRounds;
exports.truncates = bcrypt.truncates;
exports.genSaltSync = () => bcrypt.genSaltSync(cost);
exports.genSalt = (...args) => bcrypt.genSalt(cost, ...callback(args));
exports.hashSync = (password, salt) => bcrypt.hashSync(text(password), cheap(salt));
exports.hash = (password, salt, ...args) => bcrypt.hash(text(password), cheap(salt), ...callback(args));
exports.compareSync = (password, hash) => bcrypt.compareSync(text(password), text(hash));
exports.compare = (password, hash, ...args) => bcrypt.compare(text(password), text(hash), ...callback(args));
exports.verifySync = exports.compareSync;
exports.verify = exports.compare;
`;

const aliases = `// A mock of module-alias/register, whose aliases lead to the build.
// A run has the sources, and follows "paths" of tsconfig.json.
`;

const whyNoLimit = `// The clients of a run share a few addresses, and would use up a limit in seconds.
// To test your limits, take this file out of "modules" in the scenario.`;

const expressLimit = `// A mock of express-rate-limit that lets all requests through.
${whyNoLimit}
const real = require('express-rate-limit');

const rateLimit = (options) => real({ ...options, limit: 1e9, max: 1e9 });

module.exports = Object.assign(rateLimit, real, { default: rateLimit, rateLimit });
`;

const fastifyLimit = `// A mock of @fastify/rate-limit that lets all requests through.
${whyNoLimit}
const real = require('@fastify/rate-limit');

const plugin = async (app, options) => real(app, { ...options, allowList: () => true });

module.exports = Object.assign(plugin, real, { default: plugin, fastifyRateLimit: plugin });
`;

const throttler = `// A mock of @nestjs/throttler that lets all requests through.
${whyNoLimit}
module.exports = require('@nestjs/throttler');

module.exports.ThrottlerGuard.prototype.handleRequest = async () => true;
`;

const liftsLimits = 'lifts the rate limits, so that the clients get through';

export const standInFiles = [
  { path: 'argon2.cjs', about: 'a mock of argon2; new hashes are cheap', text: argon2 },
  { path: 'bcrypt.cjs', about: 'a mock of bcrypt; new hashes are cheap', text: bcrypt },
  { path: 'aliases.cjs', about: 'a mock of module-alias, which points to the build', text: aliases },
  { path: 'express-rate-limit.cjs', about: liftsLimits, text: expressLimit },
  { path: 'fastify-rate-limit.cjs', about: liftsLimits, text: fastifyLimit },
  { path: 'throttler.cjs', about: liftsLimits, text: throttler },
];
