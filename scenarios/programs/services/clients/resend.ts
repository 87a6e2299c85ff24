/** Sends a recorded request again from a client's program, on a connection of its own. */
import type * as Http from 'node:http';
import type * as Http2 from 'node:http2';
import type * as Net from 'node:net';
import type * as Tls from 'node:tls';
import type { Guest } from '../../../../sim/programs/index.ts';
import type { WholeRequest } from '../../../../sim/programs/wire/whole-requests.ts';
import type { Signer } from './signing.ts';

/** The argument of such a call. Its name is the route of the request. */
export interface Resend {
  readonly $resend: WholeRequest & {
    readonly hostName: string;
    readonly port: number;
    readonly isTls: boolean;
    /** The body of the result begins with the cookies that the response sets. */
    readonly wantsCookies?: true;
  };
}

export interface Resent {
  /** 0: there was no response. */
  readonly status: number;
  readonly grpcStatus: number | null;
  /** For a redirect, its target. */
  readonly body: string;
  /** It gives a cookie a value that its request lacked. */
  readonly setsCookie?: true;
}

const NO_RESPONSE: Resent = { status: 0, grpcStatus: null, body: '' };
const sockets = new WeakSet<object>();

export function isResend(fields: unknown): fields is Resend {
  return typeof fields === 'object' && fields !== null && '$resend' in fields;
}

export function isResending(socket: object): boolean {
  return sockets.has(socket);
}

/** Never rejects. @throws as `Signer` does */
export function resend(client: Guest, { $resend: given }: Resend, signer: Signer): Promise<Resent> {
  const request = {
    ...given,
    headers: signer.headersOf({ ...given, body: Buffer.from(given.body, 'latin1') }),
  };
  const { hostName: host, port, isTls, version } = request;
  const ALPNProtocols = [version === 2 ? 'h2' : 'http/1.1'];
  const socket = isTls
    ? (client.builtin('tls') as typeof Tls).connect({ host, port, ALPNProtocols, rejectUnauthorized: false })
    : (client.builtin('net') as typeof Net).connect({ host, port, noDelay: true });
  sockets.add(socket);
  const send = version === 2 ? sendHttp2 : sendHttp1;
  return new Promise((resolve) => send(client, request, socket, resolve));
}

function sendHttp1(
  client: Guest,
  request: Resend['$resend'],
  socket: Net.Socket,
  end: (resent: Resent) => void,
): void {
  const { method, target: path, body } = request;
  const length = body === '' && method === 'GET' ? [] : ['content-length', String(body.length)];
  const headers = [...headersOf(request).flat(), ...length, 'connection', 'close'];
  const options = { method, path, headers, createConnection: () => socket } as unknown as Http.RequestOptions;
  (client.builtin('http') as typeof Http)
    .request(options, (response) => {
      const chunks: Buffer[] = [];
      const status = response.statusCode ?? 0;
      const redirect = status >= 300 && status < 400 ? response.headers.location : undefined;
      const cookies =
        request.wantsCookies === true ? `${String(response.headers['set-cookie'] ?? '')}\n` : '';
      const finish = (): void =>
        end({
          status,
          grpcStatus: null,
          body: cookies + (redirect ?? String(Buffer.concat(chunks))),
          ...cookiesOf(request, response.headers),
        });
      response
        .on('data', (chunk: Buffer) => chunks.push(chunk))
        .on('close', finish)
        .on('error', finish);
    })
    .on('error', () => end(NO_RESPONSE))
    .end(Buffer.from(body, 'latin1'));
}

function sendHttp2(
  client: Guest,
  request: Resend['$resend'],
  socket: Net.Socket,
  end: (resent: Resent) => void,
): void {
  const { method, target, body, hostName } = request;
  const session = (client.builtin('http2') as typeof Http2).connect(`http://${hostName}`, {
    createConnection: () => socket,
  });
  session.on('error', () => end(NO_RESPONSE));
  const headers = { ...Object.fromEntries(headersOf(request)), ':method': method, ':path': target };
  const stream = session.request(headers, { endStream: false });
  const chunks: Buffer[] = [];
  const got: Http2.IncomingHttpHeaders = {};
  const keep = (more: Http2.IncomingHttpHeaders): void => {
    Object.assign(got, more);
  };
  stream
    .on('response', keep)
    .on('trailers', keep)
    .on('error', () => {});
  stream.on('data', (chunk: Buffer) => chunks.push(chunk));
  stream.on('close', () => {
    const grpcStatus = got['grpc-status'] === undefined ? null : Number(got['grpc-status']);
    end({
      status: Number(got[':status'] ?? 0),
      grpcStatus,
      body: String(Buffer.concat(chunks)),
      ...cookiesOf(request, got),
    });
    session.close();
  });
  stream.end(Buffer.from(body, 'latin1'));
}

function cookiesOf({ headers }: WholeRequest, got: Http.IncomingHttpHeaders): Pick<Resent, 'setsCookie'> {
  const sent = headers.flatMap(([name, value]) => (name === 'cookie' ? value.split(/;\s*/) : []));
  const given = (got['set-cookie'] ?? []).map((cookie) => cookie.replace(/;.*/s, ''));
  return given.some((cookie) => !cookie.endsWith('=') && !sent.includes(cookie)) ? { setsCookie: true } : {};
}

/** The response must be readable, and a trial may hold the request beyond its old deadline. */
function headersOf({ headers }: WholeRequest): WholeRequest['headers'] {
  return headers.filter(([name]) => !/^(accept-encoding|grpc-timeout)$/.test(name));
}
