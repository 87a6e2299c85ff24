/**
 * Lets clients call the exports of a service on its host. A call is a request of HTTP, so that faults,
 * timelines and checks treat it as any other. Arguments and results are JSON.
 */
import type * as Http from 'node:http';
import { formatError } from '../../../../core/text/errors.ts';
import type { Guest, Kernel } from '../../../../sim/programs/index.ts';
import { isAssertion } from '../../../../sim/programs/index.ts';

/** This port is below 1024, and assigned to nothing. */
export const EXPORTS_PORT = 914;
/** An error of the function is its own answer, and no failure of the server. */
const REJECTED = 422;
/** After SIGTERM, open calls have this long. */
const DRAIN_MS = 2_500;

interface Rejection {
  readonly name: string;
  readonly message: string;
  readonly code?: unknown;
  readonly outcome?: unknown;
}

/** The function has rejected on the host of the service. */
export class ExportError extends Error {}

/** The `Program.prepare` of such a service. It listens when its module has run to its end. */
export function serveExports(guest: Guest): void {
  const program = guest as Kernel['service'];
  const { createServer } = guest.builtin('http') as typeof Http;
  const server = createServer({ keepAliveTimeout: 0 }, (request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      void answer(program, request.url!.slice(1), String(Buffer.concat(chunks)), response);
    });
  });
  const listen = (): void => {
    server.listen(EXPORTS_PORT);
    closeAtSigterm(guest, server);
  };
  guest.immediate(() => {
    void Promise.resolve(program.main?.ready).then(listen, () => {});
  });
}

/** The server is ours, so it must neither keep the program alive, nor drop its calls. */
function closeAtSigterm({ globals, program }: Guest, server: Http.Server): void {
  const { process, setTimeout } = globals as unknown as typeof globalThis;
  const { stopSignal = 'SIGTERM' } = program;
  process.prependOnceListener(stopSignal, () => {
    const isHandled = process.listenerCount(stopSignal) > 0;
    server.close(() => isHandled || process.kill(process.pid, stopSignal));
    setTimeout(() => server.closeAllConnections(), DRAIN_MS).unref();
  });
}

async function answer(program: Kernel['service'], name: string, text: string, response: Http.ServerResponse) {
  try {
    const exported = (program.main?.exports as { readonly [name: string]: unknown } | undefined)?.[name];
    if (typeof exported !== 'function')
      throw new Error(`${program.program.name} exports no function "${name}"`);
    const value: unknown = await (exported as (fields: unknown) => unknown)(JSON.parse(text));
    response.end(JSON.stringify(value) ?? 'null');
  } catch (error) {
    if (isAssertion(error)) return program.life.failAssertion(error);
    const { code, outcome } = (error ?? {}) as Rejection;
    const { name: kind, message } = formatError(error);
    response
      .writeHead(REJECTED)
      .end(JSON.stringify({ name: kind, message, code, outcome } satisfies Rejection));
  }
}

/** @param called `queue.add`. @throws ExportError, or what `fetch` throws */
export async function callExport(client: Guest, called: string, fields: object): Promise<unknown> {
  const [host, name] = called.split('.');
  const send = client.globals['fetch'] as typeof fetch;
  const reply = await send(`http://${host}:${EXPORTS_PORT}/${name}`, {
    method: 'POST',
    body: JSON.stringify(fields),
  });
  const value: unknown = JSON.parse(await reply.text());
  if (reply.status === REJECTED) throw Object.assign(new ExportError(), value);
  return value;
}
