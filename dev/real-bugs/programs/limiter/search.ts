/** Answers up to ten requests a second, and refuses the others. */
import { createServer } from 'node:http';
import limiter from 'limiter';

const limit = new limiter.RateLimiter(10, 'second', true);

createServer((_request, response) => {
  limit.removeTokens(1, (_error: unknown, left: number) => response.writeHead(left < 0 ? 429 : 200).end());
}).listen(80);
