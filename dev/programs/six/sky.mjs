import { createServer } from 'node:http';

createServer((request, response) => response.end('sunny')).listen(80);
