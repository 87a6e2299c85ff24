/** Answers with an exchange rate. */
import { createServer } from 'node:http';

createServer((_request, response) => response.end('1.08')).listen(80);
