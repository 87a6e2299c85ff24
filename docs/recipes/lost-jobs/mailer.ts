// Accepts a job at once, and does the waiting jobs every second.
import { createServer } from 'node:http';
import { record, sometimes } from 'stormglass/notes';

const waiting: string[] = []; // The mistake: a crash forgets them.

createServer((request, response) => {
  const job = request.url!.slice(1);
  waiting.push(job);
  sometimes('a thousand mails were waiting', waiting.length >= 1_000);
  record('accepted', { job });
  response.end();
}).listen(80);

setInterval(() => {
  for (const job of waiting.splice(0)) record('done', { job });
}, 1_000);
