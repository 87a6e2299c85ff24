/** Answers up to ten requests a second. */
import { createServer } from 'node:http';
import limiter from 'limiter';

const limit = new limiter.RateLimiter(10, 'second');

createServer((_request, response) => response.writeHead(limit.tryRemoveTokens(1) ? 200 : 429).end()).listen(
  80,
);
