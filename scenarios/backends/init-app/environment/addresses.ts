/** For `init app`: rewrites variables such as `DATABASE_URL` to point at the scenario's simulated hosts. */
import type { Variables } from '../../../programs/project/env-files.ts';
import { schemeOf, serverAmong, serverOfUrl, signsOf } from '../server-kinds.ts';
import { commandWords, type Server } from '../servers.ts';

/** The application itself. */
export interface Self {
  readonly host: string;
  readonly port: string;
  /** The application's names in the compose file, and the ports at which a developer reaches it. */
  readonly aliases: readonly string[];
  readonly ports: readonly string[];
}

export interface Pointed {
  readonly variables: Map<string, string | null>;
  /** The server that each variable describes. */
  readonly described: ReadonlyMap<string, Server>;
}

export const local = /^(localhost|127\.0\.0\.1|0\.0\.0\.0|\[?::1?\]?|host\.docker\.internal)$/i;
export const hostVariable = /(HOST(NAME)?|_SERVER|_ADDR(ESS)?|_ENDPOINT)$/i;
const urlVariable = /(URL|URI|DSN|CONNECTION_?STRING)$/i;
const listenVariable = /^((APP|API|SERVER|HTTP|LISTEN|BIND|FASTIFY)_)?(HOST|ADDRESS|IP)$/;
const tlsSwitch = /(SSL|TLS|SECURE|ENCRYPT(ION)?)(_?(ENABLED?|MODE|REQUIRED?))?$/i;

export function isAddress(name: string, value: string | null): boolean {
  // MAIL_SERVER=SES names a provider.
  if (/_SERVER$/i.test(name) && /^[A-Z]+$/.test(value ?? '')) return false;
  // MAIL_FROM_ADDRESS names a mailbox.
  if (/(^|_)(FROM|TO|SENDER|REPLY)_\w*ADDR(ESS)?$/i.test(name) || /^[^@:/]+@[^@:/]+$/.test(value ?? ''))
    return false;
  return (
    urlVariable.test(name) || hostVariable.test(name) || schemeOf(value) !== '' || local.test(value ?? '')
  );
}

export function pointAtHosts(given: Variables, servers: readonly Server[], self: Self): Pointed {
  const variables = new Map<string, string | null>();
  const described = new Map<string, Server>();
  for (const [name, value] of given) {
    const server = serverOf(name, given, servers);
    if (server !== undefined) described.set(name, server);
    variables.set(name, server === undefined ? forSelf(name, value, self) : forServer(name, value, server));
  }
  return { variables, described };
}

interface UrlParts {
  readonly scheme: string;
  readonly login: string;
  readonly host: string;
  readonly port: string;
  readonly rest: string;
}

/** Not `URL`, which refuses the placeholders that examples have for ports and passwords. */
export function urlParts(text: string): UrlParts {
  const [, scheme = '', login = '', address = '', rest = ''] =
    /^([\w+:]+:\/\/)?([^?]*@|[^/]*@)?([^/?]*)(.*)$/s.exec(text) ?? [];
  const [, host = '', port = ''] = /^(\[.*\]|[^:]*):?(.*)$/s.exec(address) ?? [];
  return { scheme, login, host, port, rest };
}

function serverOf(name: string, all: Variables, servers: readonly Server[]): Server | undefined {
  const value = all.get(name) ?? '';
  // `DB_HOST` says which server `DB_PORT` and `DB_PASSWORD` belong to.
  const prefix = /^(.*?)(HOST(NAME)?|PORT|PASS(WORD)?)$/.exec(name)?.[1];
  const sibling = (ending: string): string => (prefix ? (all.get(prefix + ending) ?? '') : '');
  const address = urlParts(isAddress(name, value) ? value : sibling('HOST'));
  const port = address.port || sibling('PORT');
  if (schemeOf(value) !== '' && serverOfUrl(value) === undefined) return undefined;
  const kind =
    serverOfUrl(value) ??
    servers.find((one) => one.kind === signsOf(port))?.kind ??
    serverAmong(servers, name);
  const possible = servers.filter((server) => kind === undefined || server.kind === kind);
  const isPublished = ({ container }: Server): boolean =>
    port !== '' &&
    local.test(address.host) &&
    (container?.ports ?? []).some(({ published }) => published === port);
  return (
    possible.find(({ container }) => container?.aliases.includes(address.host)) ??
    possible.find(isPublished) ??
    (kind === undefined ? undefined : possible[0])
  );
}

function forServer(name: string, value: string | null, server: Server): string | null {
  const { host, kind } = server;
  const { port } = kind;
  if (serverOfUrl(value) !== undefined) return urlOf(server, value!);
  if (isAddress(name, value)) {
    if (/^[\w.-]+:\d+$/.test(value ?? '')) return `${host}:${port}`;
    if (hostVariable.test(name) || local.test(value ?? '')) return host;
    // An empty one may be the other way to name the server, or a link for the text of a mail.
    return value === '' || isLinkForMail(name, server) ? value : urlOf(server, '');
  }
  if (/PORT(_|$)/i.test(name) && !/CLIENT|UI|WEB|HTTP|ADMIN|SUPPORT|REPORT|TRANSPORT/i.test(name))
    return String(port);
  if (tlsSwitch.test(name) && !/IGNORE|DISABLE|NO_/i.test(name))
    return withoutTls(value ?? (/MODE$/i.test(name) ? 'disable' : 'false'));
  return kind.valueFor === undefined ? value : kind.valueFor(name, value);
}

function isLinkForMail(name: string, { kind }: Server): boolean {
  return kind.holds === 'mail' && kind.ownVariable?.test(name) !== true;
}

export function urlOf(server: Server, given: string): string {
  const { kind, host } = server;
  const { scheme, login, rest } = urlParts(given);
  const [path = '', query = ''] = rest.split('?');
  const kept = query
    .split('&')
    .filter((pair) => pair !== '' && !/^(ssl|tls|secure|channel_binding|host|auth[SM])/i.test(pair));
  const address = `${host}:${kind.port}`;
  const after = kept.length === 0 ? '' : `?${kept.join('&')}`;
  const user = login.replace(/^[^:@]*/, (name) => name.replace(/[^\w.%-]/g, ''));
  const parts = { scheme, login: user, address, path, query: after, words: commandWords(server) };
  return kind.urlOf?.(parts) ?? `${kind.name}://${user}${address}${path}${after}`;
}

/** The simulated servers speak no TLS. */
function withoutTls(value: string): string {
  const off = new Map([
    ['true', 'false'],
    ['1', '0'],
    ['yes', 'no'],
    ['on', 'off'],
  ]).get(value.toLowerCase());
  return off ?? (/^(require|prefer|verify-.*)$/.test(value) ? 'disable' : value);
}

function forSelf(name: string, value: string | null, self: Self): string | null {
  // On a host of its own, a program that listens on localhost is out of reach.
  if (listenVariable.test(name) && (!value || local.test(value))) return '0.0.0.0';
  return (
    value &&
    value.replace(
      /(?<=^|[,\s]|https?:\/\/|wss?:\/\/)([\w.-]+):(\d+)\b/g,
      (whole, host: string, port: string) => {
        const isSelf = self.aliases.includes(host) || (local.test(host) && self.ports.includes(port));
        return isSelf ? `${self.host}:${self.port}` : whole;
      },
    )
  );
}
