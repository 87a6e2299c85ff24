/**
 * SCRAM-SHA-256 (RFC 7677). The server must prove that it knows the password, so it cannot accept just any.
 * It checks no rights: a client that does not log in may do everything.
 */
import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto';
import { Binary } from 'bson';
import { MongoError, Unsupported } from '../errors.ts';
import type { Doc } from '../values/value.ts';
import { docOf, int } from '../values/value.ts';
import type { Commands, Request } from './request.ts';

export const MECHANISM = 'SCRAM-SHA-256';
/** The fewest that drivers accept. */
const ITERATIONS = 4_096;
/** Drivers cache their key for one salt. */
const SALT = Buffer.alloc(28, 's');

export const logins: Commands = { saslStart: { run: start }, saslContinue: { run: goOn } };

/** By password. */
const keys = new Map<string, Buffer>();

function start(request: Request): Doc {
  const { fields, server, client } = request;
  if (fields.text('mechanism') !== MECHANISM)
    throw new Unsupported(
      `a login with ${fields.text('mechanism')}`,
      'Leave authMechanism out of the address.',
    );
  const first = payloadOf(request).replace(/^[^,]*,[^,]*,/, '');
  const user = attribute(first, 'n').replaceAll('=2C', ',').replaceAll('=3D', '=');
  const password = new Map(Object.entries(server.settings.users)).get(user);
  if (password === undefined)
    throw new Unsupported(
      `a login of the unknown user "${user}"`,
      `Give mongodb() its password: users: { ${JSON.stringify(user)}: '…' }. Or leave user and password out of the address.`,
    );
  const challenge = `r=${attribute(first, 'r')}${randomBytes(24).toString('base64')},s=${SALT.toString('base64')},i=${ITERATIONS}`;
  client.login = (last) => {
    const exchange = `${first},${challenge},${last.replace(/,p=[^,]*$/, '')}`;
    const reply = verdict(password, exchange, attribute(last, 'p'));
    client.user = user;
    return reply;
  };
  return replyOf(challenge, false);
}

function goOn(request: Request): Doc {
  const { client } = request;
  const { login } = client;
  client.login = null;
  // An old driver sends an empty message after the last one.
  return replyOf(login?.(payloadOf(request)) ?? '', true);
}

function verdict(password: string, exchange: string, proof: string): string {
  const salted = keys.get(password) ?? pbkdf2Sync(password, SALT, ITERATIONS, 32, 'sha256');
  keys.set(password, salted);
  const hmac = (key: Buffer, text: string): Buffer => createHmac('sha256', key).update(text).digest();
  const clientKey = hmac(salted, 'Client Key');
  const signature = hmac(createHash('sha256').update(clientKey).digest(), exchange);
  if (!Buffer.from(proof, 'base64').equals(clientKey.map((byte, i) => byte ^ signature[i]!)))
    throw new MongoError('AuthenticationFailed', 'Authentication failed.');
  return `v=${hmac(hmac(salted, 'Server Key'), exchange).toString('base64')}`;
}

function payloadOf({ fields }: Request): string {
  const payload = fields.required('payload');
  return payload instanceof Binary ? payload.toString('utf8') : '';
}

function attribute(message: string, name: string): string {
  return (
    message
      .split(',')
      .find((one) => one.startsWith(`${name}=`))
      ?.slice(2) ?? ''
  );
}

function replyOf(message: string, done: boolean): Doc {
  return docOf({ conversationId: int(1), done, payload: new Binary(Buffer.from(message)) });
}
