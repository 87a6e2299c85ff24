import { connect, createServer } from 'node:net';

export const protocols = {};
export const held = [];
export const hold = (socket) => held.push(socket) && socket.cork();
export const release = () => held.splice(0).map((socket) => socket.uncork()).length;
export const proxy = { hasClient: false, onStatement: () => {} };
const hostOf = (url) => url.hostname.replace(/^\[|\]$/g, '');
export const connectTo = (url, port) => connect({ host: hostOf(url), port: url.port || port, noDelay: true });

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
  if (protocol.option) url.searchParams.set(...protocol.option);
  return Object.assign(new URL(url), { host: own.host, password: url.password && '***' });
}
