/** Passes requests on, and stops doing so for two seconds if many fail. */
import { createServer } from 'node:http';
import CircuitBreaker from 'opossum';
import { get } from '../common/get.ts';

const breaker = new CircuitBreaker(get, { timeout: 500, resetTimeout: 2_000 });

createServer((_request, response) => {
  breaker.fire('http://rates/').then(
    (rate: string) => response.end(rate),
    (error: Error) => response.writeHead(503).end(error.message),
  );
}).listen(80);
