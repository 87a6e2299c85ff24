/**
 * For `init app`: redirects all mail to the simulated server. Code often hard-codes the provider, its port or
 * TLS, so no variable can do that. And it may connect only in a request that `init app` never sends.
 */
import type { App, AppFile } from './app.ts';
import { quote } from '../../programs/project/literals.ts';
import { packagesOf } from '../../programs/project/manifest.ts';
import type { Reading } from './read-app.ts';
import type { Server } from './servers.ts';

export const mailerPackage = 'nodemailer';
export const mailerFile = 'nodemailer.cjs';

/** A project may depend on it, and use it nowhere. */
export function usesMailer({ manifest, sources }: Pick<Reading, 'manifest' | 'sources'>): boolean {
  return (
    packagesOf(manifest).includes(mailerPackage) && sources.first(/['"][\w@/-]*mailer['"]/) !== undefined
  );
}

export function mailboxOf(reading: Reading, servers: readonly Server[]): App['mailbox'] {
  const server = servers.find(({ kind }) => kind.holds === 'mail');
  return server && usesMailer(reading) ? { host: server.host, port: server.kind.port } : undefined;
}

export function mailerStandIn({ host, port }: NonNullable<App['mailbox']>): AppFile {
  /* eslint-disable stormglass/server-names -- a test account of nodemailer has a field of this name */
  const text = `// A mock of nodemailer. Each transport sends to the simulated server, whichever provider it names.
// That server speaks no TLS, and asks for no login.
const real = require('nodemailer');

const server = { host: ${quote(host)}, port: ${port} };

function createTransport(options, defaults) {
  const { jsonTransport, streamTransport } = Object(options);
  if (jsonTransport || streamTransport) return real.createTransport(options, defaults);
  const kept = Object.entries(Object(options)).filter(([name]) => /^(pool|maxConnections)$|Timeout$/.test(name));
  return real.createTransport({ ...server, ...Object.fromEntries(kept) }, defaults);
}

async function createTestAccount(...args) {
  const account = { user: 'made-up@example.com', pass: 'made-up', smtp: { ...server, secure: false } };
  args.find((one) => typeof one === 'function')?.(null, account);
  return account;
}

module.exports = { ...real, createTransport, createTestAccount };
module.exports.default = module.exports;
`;
  /* eslint-enable stormglass/server-names */
  return { path: mailerFile, about: 'sends all mail to the simulated server', text };
}
