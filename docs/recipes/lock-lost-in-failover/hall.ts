// Prints every ticket that it is asked for.
import { createServer } from 'node:http';

const tickets: string[] = [];

createServer((request, response) => {
  const seat = request.url!.slice('/tickets/'.length);
  if (request.method === 'POST') tickets.push(seat);
  response.end(JSON.stringify(tickets));
}).listen(80);
