import { createServer } from 'node:http';

const server = createServer((_request, response) => setTimeout(() => response.end('ordered'), 100));
server.keepAliveTimeout = 72_000;
server.listen(80);

process.on('SIGTERM', () => {
  server.close(() => process.exit(0));
  // close() does not close a keep-alive connection that is busy now and becomes idle later.
  setInterval(() => server.closeIdleConnections(), 200);
});
