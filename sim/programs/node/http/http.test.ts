import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('chunks, trailers, hints and upgrades of node:http', () =>
  expectSameAsNode(`
    import { once } from 'node:events';
    import { createServer, request } from 'node:http';
    const server = createServer((asked, response) => {
      asked.resume().on('end', () => {
        response.writeEarlyHints({ link: '</a.css>; rel=preload' });
        response.writeHead(200, { trailer: 'x-sum' });
        response.write('one ');
        response.addTrailers({ 'x-sum': String(asked.trailers['x-t']) });
        setTimeout(() => response.end('two'), 5);
      });
    });
    server.on('upgrade', (_asked, socket) => {
      socket.write('HTTP/1.1 101 Switching\\r\\nConnection: upgrade\\r\\nUpgrade: echo\\r\\n\\r\\n');
      socket.pipe(socket);
    });
    const { port } = (await once(server.listen(0), 'listening'), server.address());
    const asked = request({ port, method: 'POST', headers: { expect: '100-continue', trailer: 'x-t' } });
    asked.on('information', ({ statusCode }) => console.log('information', statusCode));
    asked.on('continue', () => { asked.write('body'); asked.addTrailers({ 'x-t': '7' }); asked.end(); });
    const [answer] = await once(asked, 'response');
    let text = '';
    for await (const chunk of answer) text += chunk;
    console.log(text, answer.trailers, answer.headers['transfer-encoding'], typeof answer.headers.date);
    const upgrade = request({ port, headers: { connection: 'upgrade', upgrade: 'echo' } }).end();
    const [{ statusCode }, socket] = await once(upgrade, 'upgrade');
    socket.write('echoed');
    console.log(statusCode, String((await once(socket, 'data'))[0]));
    socket.destroy();
    server.close(() => console.log('closed'));
    server.closeAllConnections();`));

test('old packages look at the parser of HTTP, which Node 20 shows', async () => {
  const text = `console.log(process.binding('http_parser').methods.includes('GET'));`;
  expect((await runProgram(text, { file: 'program.cjs' })).lines).toEqual(['true']);
});
