/** Takes orders. Node closes an idle connection after 5 s, long before the balancer would. */
import { createServer } from 'node:http';

const server = createServer((_request, response) => response.end('ordered')).listen(80);
if (process.env.MENDED) server.keepAliveTimeout = 65_000;
