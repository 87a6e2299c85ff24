/** For `init app`: a preload that redirects hard-coded addresses, such as localhost, to simulated servers. */
import type { Forwarded } from './app.ts';
import { list, object, quote } from '../../programs/project/literals.ts';
import type { Server } from './servers.ts';

export const localhostFile = 'localhost.cjs';

/** The ports at which a developer's machine has the servers. @param seen those that a try has added */
export function forwardedPorts(servers: readonly Server[], seen: readonly Forwarded[]): Forwarded[] {
  const to = ({ host, kind }: Server, from: number): Forwarded => ({ from, host, port: kind.port });
  const published = servers.flatMap((server) =>
    (server.container?.ports ?? [])
      .filter(({ target }) => Number(target) === server.kind.port)
      .map((port) => to(server, Number(port.published))),
  );
  const all = [...seen, ...published, ...servers.map((server) => to(server, server.kind.port))];
  return all.filter((one) => one.from > 0 && one === all.find(({ from }) => from === one.from));
}

export function forwardingText(forwarded: readonly Forwarded[]): string {
  const targets = forwarded.map(({ from, host, port }) => `${from}: { host: ${quote(host)}, port: ${port} }`);
  return `// On your machine, the application and its servers share localhost. In a run, each has a host of its own.
// If variables give all addresses, delete this file and its entry in NODE_OPTIONS.
const { Server, Socket } = require('node:net');

// A child process may start in another folder.
process.env.NODE_OPTIONS &&= process.env.NODE_OPTIONS.replace(/\\S*${localhostFile}/, __filename);

const servers = ${targets.length === 0 ? '{}' : object(targets)};
const hosts = ${list([...new Set(forwarded.map(({ host }) => quote(host)))])};
const isLocal = (host) => ['localhost', '127.0.0.1', '::1'].includes(host);

const { connect } = Socket.prototype;
Socket.prototype.connect = function (...args) {
  const [first, second] = args.flat();
  const options = typeof first === 'object' ? first : { port: first, host: typeof second === 'string' && second };
  const server = servers[options.port];
  if (!server || (hosts.includes(options.host) && server.port === Number(options.port))) return connect.apply(this, args);
  return connect.call(this, { ...options, ...server }, args.flat().find((one) => typeof one === 'function'));
};

const { listen } = Server.prototype;
Server.prototype.listen = function (...args) {
  const open = (one) => (isLocal(one) ? '0.0.0.0' : isLocal(one?.host) ? { ...one, host: '0.0.0.0' } : one);
  return listen.apply(this, args.map(open));
};
`;
}
