import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

let balance = 100;

createServer(async (request, response) => {
  const amount = Number(request.url!.slice(1));
  const isCovered = balance > 0;
  if (isCovered) balance -= amount;
  await sleep(20); // Asks the bank.
  console.log(`asked for ${amount}, ${balance} left`);
  response.end(JSON.stringify({ isCovered, balance }));
}).listen(8080);
