/** Stands for a service that sends mail. */
import { createServer } from 'node:http';

createServer((_request, response) => response.end('sent')).listen(80);
