import assert from 'node:assert';
import { connect, createServer } from 'node:net';

export const protocols = {};
export const held = [];
export const hold = (socket) => held.push(socket) && socket.cork();
export const release = () => held.splice(0).map((socket) => socket.uncork()).length;
export const proxy = { hasClient: false, onStatement: () => {} };
const hostOf = (url) => url.hostname.replace(/^\[|\]$/g, '');
export const connectTo = (url, port) => connect({ host: hostOf(url), port: url.port || port, noDelay: true });

/** Adds a missing scheme, and moves a login or a host from the query to its usual place. */
export function addressOf(given, name, usual = '') {
  const text = given.includes('://') ? given : `${/^\w+:/.exec(usual)?.[0] ?? 'http:'}//${given}`;
  assert(URL.canParse(text) && !/^\w+\+srv/.test(text), `${name} is no address of one host, as ${usual} is.`);
  const url = new URL(text);
  const parts = {
    host: 'hostname',
    port: 'port',
    user: 'username',
    username: 'username',
    password: 'password',
  };
  for (const [key, part] of Object.entries({ ...parts, dbname: 'pathname', db: 'pathname' })) {
    if (url.searchParams.has(key)) url[part] = encodeURIComponent(url.searchParams.get(key));
    url.searchParams.delete(key);
  }
  return url.protocol.startsWith('http') ? text.replace(/\/$/, '') : url.href;
}

export function onMessage(socket, { lengthOf }, take) {
  let rest = Buffer.alloc(0);
  socket.on('data', (chunk) => {
    rest = Buffer.concat([rest, chunk]);
    // The hello of TLS, or the question whether the server has it.
    if (socket.bytesRead < 4_096 && /^(16030[13]|0000000804d2162f)/.test(rest.toString('hex', 0, 8)))
      throw new Error('A connection uses TLS, which the proxy cannot read. Turn it off in the application.');
    for (let size; (size = lengthOf(rest)) <= rest.length; rest = rest.subarray(size))
      take(rest.subarray(0, size));
  });
}

/** Returns the address for the application. */
export function startProxy(ownUrl, databaseUrl, protocol) {
  const [own, url] = [new URL(ownUrl), new URL(databaseUrl)];
  createServer({ noDelay: true }, (client) => {
    const [server, prepared] = [connectTo(url, protocol.port), new Map()];
    onMessage(client, protocol, (message) => {
      proxy.hasClient = true;
      const statement = protocol.statementOf(message, prepared);
      if (statement) proxy.onStatement(statement, client, server);
    });
    server.once('connect', () => server.on('error', () => client.destroy()));
    client.on('error', () => server.destroy());
    client.pipe(server).pipe(client);
  }).listen(own.port, hostOf(own));
  url.searchParams.delete('compressors');
  if (protocol.option) url.searchParams.set(...protocol.option);
  return Object.assign(new URL(url), { host: own.host, password: url.password && '***' });
}
