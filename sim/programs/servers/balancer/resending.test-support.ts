/** Replicas fail in several ways. The same programs run behind `balancer()` and behind a real nginx. */

/** Asks the client what to do with each request. */
export const REPLICA = `
  import { createServer } from 'node:http';
  import { text } from 'node:stream/consumers';
  const { PORT, HOST, CLIENT } = process.env;
  createServer(async (request, response) => {
    const body = await text(request);
    const step = await (await fetch(CLIENT, { method: 'POST', body })).text();
    if (step === 'close') request.socket.destroy();
    if (step === 'reset') request.socket.resetAndDestroy();
    if (step === 'invalid') request.socket.end('HTTP/1.1 200 OK\\r\\nNo name: x\\r\\n\\r\\n');
    if (step === 'half') response.write('half', () => setTimeout(() => request.socket.destroy(), 50));
    if (step === '500' || step === 'ok') response.writeHead(step === 'ok' ? 200 : 500).end();
  }).listen(Number(PORT), HOST);`;

/** The method, and what each arrival of the request meets. Later arrivals are served. Then what follows. */
type Cases = { readonly [request: string]: string };

export const twoReplicas: Cases = {
  // No connection is kept yet. With kept ones, balancer() tries once more, and nginx does not.
  'PUT close close': '502 after 2',
  'GET close': '200 after 2',
  'HEAD close': '200 after 2',
  'PUT close': '200 after 2',
  'DELETE reset': '200 after 2',
  'OPTIONS close': '200 after 2',
  'POST close': '502 after 1',
  'PATCH close': '502 after 1',
  'LOCK close': '502 after 1',
  'GET hang': '200 after 2',
  'GET hang hang': '504 after 2',
  'POST hang': '504 after 1',
  'GET 500': '500 after 1',
  'GET invalid': '502 after 1',
  'GET half': 'cut off after 1',
};

/** Only the first case leaves a keep-alive connection for the next. */
export const oneReplica: Cases = {
  'GET ok': '200 after 1',
  'PUT close close': '502 after 2',
  'GET close': '502 after 1',
};

/** Prints a line for each case. It counts only the arrivals that have the whole body. */
export const clientOf = (cases: Cases): string => `
  import { createServer } from 'node:http';
  import { text } from 'node:stream/consumers';
  const { PORT, HOST, FRONT } = process.env;
  let steps, body, arrivals;
  const server = createServer(async (request, response) =>
    response.end((await text(request)) === (body ?? '') ? (steps[arrivals++] ?? 'ok') : '500'));
  server.listen(Number(PORT), HOST);
  await new Promise((resolve) => setTimeout(resolve, 1_000));
  for (const one of ${JSON.stringify(Object.keys(cases))}) {
    const [method, ...rest] = one.split(' ');
    [steps, body, arrivals] = [rest, /^P/.test(method) ? 'abcdefg'.repeat(20_000) : undefined, 0];
    const status = await fetch(FRONT, { method, body })
      .then(async (response) => (await response.text(), response.status))
      .catch(() => 'cut off');
    console.log(one + ': ' + status + ' after ' + arrivals);
  }
  server.close().closeAllConnections();`;

export const linesOf = (cases: Cases): string[] => Object.entries(cases).map((one) => one.join(': '));
